#!/usr/bin/env bash
# kotlin-stdlib 2.2.21: Duration.parse misreads the text that java.time.Duration prints for
# a negative duration with a fraction of a second. It applies the sign to the whole seconds
# only, and adds the fraction. There is no error, and whole seconds are read correctly.
#
# Seen: 2.2.21 reads "PT-1.5S" as -500ms, and "PT-0.5S" as 500ms. 2.4.21 reads both correctly.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > Main.java <<'JAVA'
import java.lang.reflect.Method;
import java.util.Arrays;

public class Main {

	public static void main(String[] arguments) throws Exception {
		// Java cannot name the functions that take or return a Kotlin Duration
		Object companion = kotlin.time.Duration.Companion;
		Method parse = Arrays.stream(companion.getClass().getMethods())
			.filter((method) -> method.getName().startsWith("parse-"))
			.findFirst()
			.orElseThrow();
		Method print = kotlin.time.Duration.class.getMethod("toString-impl", long.class);
		for (long millis : new long[] { -1500, -500 }) {
			String text = java.time.Duration.ofMillis(millis).toString();
			System.out.println(kotlin.KotlinVersion.CURRENT + " " + text + " " + print.invoke(null, parse.invoke(companion, text)));
		}
	}

}
JAVA
for version in 2.2.21 2.4.21; do
	mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy -DoutputDirectory=. \
		"-Dartifact=org.jetbrains.kotlin:kotlin-stdlib:$version"
	java -cp "kotlin-stdlib-$version.jar" Main.java >> output
done
cat output

diff output - <<'EXPECTED'
2.2.21 PT-1.5S -500ms
2.2.21 PT-0.5S 500ms
2.4.21 PT-1.5S -1.5s
2.4.21 PT-0.5S -500ms
EXPECTED
