#!/usr/bin/env bash
# shedlock-provider-jdbc-template 7.2.1: a run that outlasts its lock can no longer extend
# it, which signals that another run may start. This fails if another run has started on the
# same host. The table identifies the holder by host name, so the old run successfully
# extends the new run's lock. When the old run ends, it releases that lock, and a third run
# starts concurrently with the second.
#
# Seen: extend fails if there is no next run or if that run is on another host, and succeeds
# if it is on the same host.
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
			<groupId>net.javacrumbs.shedlock</groupId>
			<artifactId>shedlock-provider-jdbc-template</artifactId>
			<version>7.2.1</version>
		</dependency>
		<dependency>
			<groupId>com.h2database</groupId>
			<artifactId>h2</artifactId>
			<version>2.5.252</version>
		</dependency>
	</dependencies>
</project>
POM
mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.9.0:copy-dependencies -DoutputDirectory=lib

cat > Runs.java <<'JAVA'
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider.Configuration;
import org.h2.jdbcx.JdbcDataSource;

import org.springframework.jdbc.core.JdbcTemplate;

public class Runs {

	static Optional<SimpleLock> begin(LockProvider process, String job, Duration atMost) {
		return process.lock(new LockConfiguration(Instant.now(), job, atMost, Duration.ZERO));
	}

	/** A run that has taken longer than its lock lasts. */
	static SimpleLock overdue(LockProvider process, String job) throws InterruptedException {
		SimpleLock run = begin(process, job, Duration.ofMillis(100)).orElseThrow();
		Thread.sleep(200);
		return run;
	}

	public static void main(String[] args) throws Exception {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:mem:jobs;DB_CLOSE_DELAY=-1");
		JdbcTemplate jdbc = new JdbcTemplate(database);
		jdbc.execute("CREATE TABLE shedlock (name VARCHAR(64) PRIMARY KEY, lock_until TIMESTAMP(3) NOT NULL, "
				+ "locked_at TIMESTAMP(3) NOT NULL, locked_by VARCHAR(255) NOT NULL)");
		Configuration.Builder settings = Configuration.builder().withJdbcTemplate(jdbc).usingDbTime();
		LockProvider first = new JdbcTemplateLockProvider(settings.build());
		LockProvider neighbour = new JdbcTemplateLockProvider(settings.build());
		LockProvider elsewhere = new JdbcTemplateLockProvider(settings.withLockedByValue("elsewhere").build());
		Duration hour = Duration.ofHours(1);

		SimpleLock run = overdue(first, "a");
		System.out.println("no next run: " + run.extend(hour, Duration.ZERO).isPresent());

		run = overdue(first, "b");
		begin(elsewhere, "b", hour).orElseThrow();
		System.out.println("next run on another host: " + run.extend(hour, Duration.ZERO).isPresent());

		run = overdue(first, "c");
		begin(neighbour, "c", hour).orElseThrow();
		Optional<SimpleLock> extended = run.extend(hour, Duration.ZERO);
		System.out.println("next run on the same host: " + extended.isPresent());
		extended.orElseThrow().unlock();
		System.out.println("third run: " + begin(elsewhere, "c", hour).isPresent());
	}

}
JAVA
javac -cp 'lib/*' Runs.java
java -cp 'lib/*:.' Runs | tee output

diff output - <<'EXPECTED'
no next run: false
next run on another host: false
next run on the same host: true
third run: true
EXPECTED
