#!/usr/bin/env bash
# jackson-databind 3.1.0: a property that a record lists in @JsonIgnoreProperties is still
# passed to DeserializationProblemHandler.handleUnknownProperty. Code that uses the handler
# to detect lost data therefore reports properties that were dropped on purpose. Spring Boot
# 4.0.4 manages this version.
#
# Seen: 3.1.0 reports both ignored properties. 3.1.8 reports neither.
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
import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.json.JsonMapper;

public class Main {

	@JsonIgnoreProperties({ "first", "last" })
	public record Reduced(int kept) {
	}

	public static void main(String[] arguments) {
		List<String> reported = new ArrayList<>();
		JsonMapper.shared().readerFor(Reduced.class).withHandler(new DeserializationProblemHandler() {

			@Override
			public boolean handleUnknownProperty(DeserializationContext context, JsonParser parser,
					ValueDeserializer<?> deserializer, Object object, String name) {
				return reported.add(name);
			}

		}).readValue("{\"first\":1,\"kept\":2,\"last\":3}");
		System.out.println(JsonMapper.shared().version() + " " + reported);
	}

}
JAVA
for version in 3.1.0 3.1.8; do
	mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies "-Djackson=$version" "-DoutputDirectory=$version"
	java -cp "$version/*" Main.java >> output
done
cat output

diff output - <<'EXPECTED'
3.1.0 [first, last]
3.1.8 []
EXPECTED
