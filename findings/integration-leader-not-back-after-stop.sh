#!/usr/bin/env bash
# spring-integration-jdbc 7.2.0: a LockRegistryLeaderInitiator on a JdbcLockRegistry
# releases its lock when it is stopped, and leads again when it is restarted. This fails if
# it previously lost and regained the role, because the loss leaves the local hold count one
# too high. Stopping then leaves the lock in the table until it expires, and the restarted
# initiator does not lead, although no other process holds the lock.
#
# Seen: the lock is free after the first stop. It is still held after the initiator loses
# the role (the pool has no connection for longer than the lock's time to live), regains it
# and stops again. There is no leader in the 10 seconds after the next start.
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
			<groupId>org.springframework.integration</groupId>
			<artifactId>spring-integration-jdbc</artifactId>
			<version>7.2.0</version>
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

cat > Leader.java <<'JAVA'
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import javax.sql.DataSource;

import org.h2.jdbcx.JdbcDataSource;

import org.springframework.core.io.ClassPathResource;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.support.leader.LockRegistryLeaderInitiator;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;

public class Leader {

	static final BlockingQueue<String> EVENTS = new LinkedBlockingQueue<>();

	static class Candidate extends DefaultCandidate {

		Candidate() {
			super("first", "imports");
		}

		@Override
		public void onGranted(Context context) {
			EVENTS.add("granted");
		}

		@Override
		public void onRevoked(Context context) {
			EVENTS.add("revoked");
		}

	}

	/** Has no connection to give while another thread synchronizes on it. */
	static class Pool extends DelegatingDataSource {

		Pool(DataSource database) {
			super(database);
		}

		@Override
		public synchronized Connection getConnection() throws SQLException {
			return super.getConnection();
		}

	}

	static JdbcLockRegistry registry(DataSource database) {
		DefaultLockRepository repository = new DefaultLockRepository(database);
		repository.setTransactionManager(new JdbcTransactionManager(database));
		repository.afterPropertiesSet();
		repository.afterSingletonsInstantiated();
		return new JdbcLockRegistry(repository, Duration.ofSeconds(5));
	}

	static void await(String event) throws InterruptedException {
		String next = EVENTS.poll(1, TimeUnit.MINUTES);
		if (!event.equals(next)) {
			throw new IllegalStateException(next + " instead of " + event);
		}
	}

	public static void main(String[] args) throws Exception {
		JdbcDataSource database = new JdbcDataSource();
		database.setURL("jdbc:h2:mem:locks;DB_CLOSE_DELAY=-1");
		new ResourceDatabasePopulator(new ClassPathResource("org/springframework/integration/jdbc/schema-h2.sql"))
			.execute(database);
		Pool pool = new Pool(database);
		LockRegistryLeaderInitiator first = new LockRegistryLeaderInitiator(registry(pool), new Candidate());
		Lock second = registry(database).obtain("imports");

		first.start();
		await("granted");
		first.stop();
		await("revoked");
		System.out.println("stopped, lock is free: " + second.tryLock());
		second.unlock();

		first.start();
		await("granted");
		synchronized (pool) {
			second.lock();
		}
		await("revoked");
		second.unlock();
		await("granted");
		first.stop();
		await("revoked");
		System.out.println("stopped after a loss, lock is free: " + second.tryLock());

		second.lock();
		second.unlock();
		first.start();
		System.out.println("started again: " + EVENTS.poll(10, TimeUnit.SECONDS));
		System.out.println("lock is free: " + second.tryLock());
		System.exit(0);
	}

}
JAVA
javac -cp 'lib/*' Leader.java
java -cp 'lib/*:.' Leader | tee output

diff output - <<'EXPECTED'
stopped, lock is free: true
stopped after a loss, lock is free: false
started again: null
lock is free: true
EXPECTED
