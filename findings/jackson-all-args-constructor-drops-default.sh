#!/usr/bin/env bash
# jackson-databind 3.1.8: a bean with a no-args constructor and a field initializer loses
# that default if it also has a public all-args constructor and is compiled with
# -parameters. Jackson then calls that constructor with 0 for an absent property, although
# nothing is annotated. The same source produces a different value without -parameters.
#
# Seen: 500 without -parameters, 0 with it.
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
			<version>3.1.8</version>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Account.java <<'JAVA'
import tools.jackson.databind.json.JsonMapper;

public class Account {

	public String name;

	public int creditLimit = 500;

	public Account() {
	}

	public Account(String name, int creditLimit) {
		this.name = name;
		this.creditLimit = creditLimit;
	}

	public static void main(String[] args) {
		JsonMapper mapper = JsonMapper.builder()
			.disable(tools.jackson.databind.DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
			.build();
		System.out.println(mapper.readValue("{\"name\":\"a\"}", Account.class).creditLimit);
	}

}
JAVA
javac -cp 'lib/*' Account.java
java -cp 'lib/*:.' Account | tee output
javac -parameters -cp 'lib/*' Account.java
java -cp 'lib/*:.' Account | tee -a output

diff output - <<'EXPECTED'
500
0
EXPECTED
