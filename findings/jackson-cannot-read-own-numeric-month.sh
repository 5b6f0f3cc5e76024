#!/usr/bin/env bash
# jackson-databind 3.1.8 and 3.3.0: a java.time.Month with @JsonFormat(shape = NUMBER) is
# written as an array, which the same version refuses to read. 3.1.0 writes the same array
# and reads it, so a patch upgrade makes stored JSON unreadable.
#
# Seen: each version writes {"month":[3]}. 3.1.0 reads MARCH, and the other two throw a
# MismatchedInputException.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > pom.xml <<'POM'
<project>
	<modelVersion>4.0.0</modelVersion>
	<groupId>finding</groupId>
	<artifactId>finding</artifactId>
	<version>1</version>
	<dependencies>
		<dependency>
			<groupId>tools.jackson.core</groupId>
			<artifactId>jackson-databind</artifactId>
			<version>${jackson}</version>
		</dependency>
	</dependencies>
</project>
POM
cat > Main.java <<'JAVA'
import java.time.Month;

import com.fasterxml.jackson.annotation.JsonFormat;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

public class Main {

	public record Billing(@JsonFormat(shape = JsonFormat.Shape.NUMBER) Month month) {
	}

	public static void main(String[] arguments) {
		JsonMapper mapper = JsonMapper.shared();
		String json = mapper.writeValueAsString(new Billing(Month.MARCH));
		System.out.print(mapper.version() + " " + json + " ");
		try {
			System.out.println(mapper.readValue(json, Billing.class).month());
		}
		catch (JacksonException ex) {
			System.out.println(ex.getClass().getSimpleName());
		}
	}

}
JAVA
for version in 3.1.0 3.1.8 3.3.0; do
	mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies "-Djackson=$version" "-DoutputDirectory=$version"
	java -cp "$version/*" Main.java >> output
done
cat output

diff output - <<'EXPECTED'
3.1.0 {"month":[3]} MARCH
3.1.8 {"month":[3]} MismatchedInputException
3.3.0 {"month":[3]} MismatchedInputException
EXPECTED
