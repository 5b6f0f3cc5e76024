#!/usr/bin/env bash
# micrometer-core 1.18.0: when MultiGauge.register(rows) is called again with new numbers
# for the same tags, it updates the set of rows but not their numbers. A gauge that is
# refreshed from a query, which is the intended use of the class, shows the first result
# forever.
#
# Seen: the gauge shows 1 after registering 1 and then 2. It shows 2 only with
# register(rows, true).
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
			<groupId>io.micrometer</groupId>
			<artifactId>micrometer-core</artifactId>
			<version>1.18.0</version>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Jobs.java <<'JAVA'
import java.util.List;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

public class Jobs {

	public static void main(String[] args) {
		MeterRegistry registry = new SimpleMeterRegistry();
		MultiGauge jobs = MultiGauge.builder("jobs").register(registry);
		jobs.register(List.of(Row.of(Tags.of("status", "waiting"), 1)));
		jobs.register(List.of(Row.of(Tags.of("status", "waiting"), 2)));
		System.out.println("again: " + registry.get("jobs").gauge().value());
		jobs.register(List.of(Row.of(Tags.of("status", "waiting"), 2)), true);
		System.out.println("with overwrite: " + registry.get("jobs").gauge().value());
	}

}
JAVA
javac -cp 'lib/*' Jobs.java
java -cp 'lib/*:.' Jobs | tee output

diff output - <<'EXPECTED'
again: 1.0
with overwrite: 2.0
EXPECTED
