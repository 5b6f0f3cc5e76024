#!/usr/bin/env bash
# spring-context-support 7.1.0 (Spring Boot 4.2.0): TransactionAwareCacheDecorator defers put
# and evict to the commit, but not evictIfPresent, which @CacheEvict(beforeInvocation = true)
# calls. If a transaction loads a value and then evicts it in that way, the two are swapped.
#
# Seen: the old value is cached after the commit. With evict, it is not.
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
			<groupId>org.springframework</groupId>
			<artifactId>spring-context-support</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework</groupId>
			<artifactId>spring-tx</artifactId>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Eviction.java <<'JAVA'
import java.util.function.BiConsumer;

import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;

public class Eviction {

	static String afterCommit(BiConsumer<Cache, String> eviction) {
		Cache cache = new TransactionAwareCacheDecorator(new ConcurrentMapCache("prices"));
		TransactionSynchronizationManager.initSynchronization();
		cache.put("tea", "old");
		eviction.accept(cache, "tea");
		TransactionSynchronizationUtils.triggerAfterCommit();
		TransactionSynchronizationManager.clearSynchronization();
		return cache.get("tea", String.class);
	}

	public static void main(String[] args) {
		System.out.println("evict: " + afterCommit(Cache::evict));
		System.out.println("evictIfPresent: " + afterCommit(Cache::evictIfPresent));
	}

}
JAVA
java -cp 'lib/*' Eviction.java | tee output

diff output - <<'EXPECTED'
evict: null
evictIfPresent: old
EXPECTED
