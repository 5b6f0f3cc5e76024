#!/usr/bin/env bash
# spring-data-redis 4.2.0 (Spring Boot 4.2.0): RedisCache converts a LocalDateTime key with the
# locale's short format, which has no seconds and a year of two digits. Different times are
# then the same key, and a @Cacheable method returns the result for another argument.
# An Instant is not affected. Needs redis-server.
#
# Seen: the value for noon is returned for a second later, and for a century later.
set -euo pipefail

work=$(mktemp -d)
trap 'kill $(jobs -p) 2> /dev/null; rm -rf "$work"' EXIT
cd "$work"

cat > pom.xml <<'POM'
<project>
	<modelVersion>4.0.0</modelVersion>
	<groupId>finding</groupId>
	<artifactId>finding</artifactId>
	<version>1</version>
	<dependencyManagement>
		<dependencies>
			<dependency>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-dependencies</artifactId>
				<version>4.2.0</version>
				<type>pom</type>
				<scope>import</scope>
			</dependency>
		</dependencies>
	</dependencyManagement>
	<dependencies>
		<dependency>
			<groupId>org.springframework.data</groupId>
			<artifactId>spring-data-redis</artifactId>
		</dependency>
		<dependency>
			<groupId>io.lettuce</groupId>
			<artifactId>lettuce-core</artifactId>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Keys.java <<'JAVA'
import java.time.Instant;
import java.time.LocalDateTime;

import org.springframework.cache.Cache;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

public class Keys {

	public static void main(String[] args) {
		LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", 26392);
		connections.start();
		Cache cache = RedisCacheManager.create(connections).getCache("rates");
		LocalDateTime noon = LocalDateTime.of(2026, 1, 1, 12, 0);
		// Unlike put, this waits for Redis
		cache.putIfAbsent(noon, "noon");
		System.out.println("a second later: " + cache.get(noon.plusSeconds(1), String.class));
		System.out.println("a minute later: " + cache.get(noon.plusMinutes(1), String.class));
		System.out.println("a century later: " + cache.get(noon.plusYears(100), String.class));
		cache.putIfAbsent(Instant.EPOCH, "epoch");
		System.out.println("an Instant a second later: " + cache.get(Instant.EPOCH.plusSeconds(1), String.class));
		connections.destroy();
	}

}
JAVA
redis-server --bind 127.0.0.1 --port 26392 --save '' > redis.log &
java -Duser.language=en -Duser.country=US -cp 'lib/*' Keys.java | tee output

diff output - <<'EXPECTED'
a second later: noon
a minute later: null
a century later: noon
an Instant a second later: null
EXPECTED
