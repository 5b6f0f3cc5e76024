#!/usr/bin/env bash
# jackson-databind 3.1.4: two releases of an application can leave an object that has a
# renamed property under both names. Jackson normally uses the name that comes last. If the
# class also has a constructor that takes some other property, Jackson uses the name that
# comes FIRST and silently drops the later value.
#
# Seen: "field: second" for a class without constructor parameters, and "field: first" for
# the same class with a constructor for another property, regardless of that property's
# position.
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
			<version>3.1.4</version>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Renamed.java <<'JAVA'
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import tools.jackson.databind.json.JsonMapper;

public class Renamed {

	static class Plain {

		public int id;

		@JsonAlias("title")
		public String name;

	}

	static class WithConstructor {

		final int id;

		@JsonAlias("title")
		public String name;

		@JsonCreator
		WithConstructor(@JsonProperty("id") int id) {
			this.id = id;
		}

	}

	public static void main(String[] args) {
		JsonMapper mapper = JsonMapper.shared();
		for (String json : new String[] { "{\"id\":1,\"name\":\"first\",\"title\":\"second\"}",
				"{\"name\":\"first\",\"title\":\"second\",\"id\":1}" }) {
			System.out.println("without constructor: " + mapper.readValue(json, Plain.class).name);
			System.out.println("with constructor: " + mapper.readValue(json, WithConstructor.class).name);
		}
	}

}
JAVA
javac -cp 'lib/*' Renamed.java
java -cp 'lib/*:.' Renamed | tee output

diff output - <<'EXPECTED'
without constructor: second
with constructor: first
without constructor: second
with constructor: first
EXPECTED
