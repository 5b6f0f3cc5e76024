#!/usr/bin/env bash
# kotlin-compiler 2.3.21, jspecify 1.0.0: a generic Java method that returns "R" must return
# null when Kotlin calls it with Void for R. If its class is @NullMarked, Kotlin inserts a
# null check wherever the result is assigned or returned, even without a declared type, and
# throws a NullPointerException AFTER the method has done its work. The compiler gives no
# warning, and the bound "R extends @Nullable Object" does not help. Adding @NullMarked to a
# library therefore breaks Kotlin code that still compiles, such as "fun delete(id) =
# client.execute(Delete(id))".
#
# Seen: the call works if its result is ignored, or if the method is @NullUnmarked.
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
			<groupId>org.jetbrains.kotlin</groupId>
			<artifactId>kotlin-compiler-embeddable</artifactId>
			<version>2.3.21</version>
		</dependency>
		<dependency>
			<groupId>org.jspecify</groupId>
			<artifactId>jspecify</artifactId>
			<version>1.0.0</version>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Client.java <<'JAVA'
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

@NullMarked
public class Client {

	public interface Command<R extends @Nullable Object> {

	}

	public int executed;

	@SuppressWarnings("NullAway")
	public <R extends @Nullable Object> R execute(Command<R> command) {
		this.executed++;
		return null;
	}

	@NullUnmarked
	public <R extends @Nullable Object> R executeUnmarked(Command<R> command) {
		return execute(command);
	}

}
JAVA
cat > Main.kt <<'KOTLIN'
class Delete : Client.Command<Void>

fun ignored(client: Client) { client.execute(Delete()) }
fun returned(client: Client) = client.execute(Delete())
fun unmarked(client: Client) = client.executeUnmarked(Delete())

fun main() {
	for (call in listOf(::ignored, ::returned, ::unmarked)) {
		val client = Client()
		val end = runCatching { call(client) }.exceptionOrNull()?.javaClass?.simpleName ?: "no exception"
		println("${call.name}: executed ${client.executed} time(s), $end")
	}
}
KOTLIN
javac -cp 'lib/*' Client.java
java -cp 'lib/*' org.jetbrains.kotlin.cli.jvm.K2JVMCompiler -no-stdlib -no-reflect -jvm-target 17 \
	-cp "$(echo lib/*.jar | tr ' ' ':'):." Main.kt
java -cp 'lib/*:.' MainKt | tee output

diff output - <<'EXPECTED'
ignored: executed 1 time(s), no exception
returned: executed 1 time(s), NullPointerException
unmarked: executed 1 time(s), no exception
EXPECTED
