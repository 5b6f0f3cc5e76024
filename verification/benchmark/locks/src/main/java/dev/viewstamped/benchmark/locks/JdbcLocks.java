package dev.viewstamped.benchmark.locks;

import java.util.concurrent.locks.Lock;

import javax.sql.DataSource;

import dev.viewstamped.benchmark.FreeLocks;
import dev.viewstamped.benchmark.Locks;
import dev.viewstamped.benchmark.PassedLock;
import org.h2.jdbcx.JdbcConnectionPool;

import org.springframework.core.io.ClassPathResource;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;

/**
 * Spring Integration's lock registry on an in-process, in-memory H2 database.
 */
final class JdbcLocks implements Locks {

	private static final int CONNECTIONS = 64;

	private final DefaultLockRepository repository;

	private final JdbcLockRegistry registry;

	private JdbcLocks(DataSource database) {
		this.repository = new DefaultLockRepository(database);
		this.repository.setTransactionManager(new JdbcTransactionManager(database));
		this.repository.afterPropertiesSet();
		this.repository.afterSingletonsInstantiated();
		this.repository.start();
		this.registry = new JdbcLockRegistry(this.repository);
	}

	private static DataSource database() {
		JdbcConnectionPool database = JdbcConnectionPool.create("jdbc:h2:mem:" + System.nanoTime(), "", "");
		database.setMaxConnections(CONNECTIONS);
		new ResourceDatabasePopulator(new ClassPathResource("org/springframework/integration/jdbc/schema-h2.sql"))
			.execute(database);
		return database;
	}

	@Override
	public AutoCloseable lock(String name) {
		Lock lock = this.registry.obtain(name);
		lock.lock();
		return lock::unlock;
	}

	@Override
	public void close() {
		this.repository.close();
	}

	/** The uncontended workload. */
	public static final class Free extends FreeLocks {

		/**
		 * Create the workload.
		 * @param lanes the number of lanes
		 */
		public Free(int lanes) {
			super(new JdbcLocks(database()));
		}

	}

	/** The contended workload. */
	public static final class Passed extends PassedLock {

		/**
		 * Create the workload.
		 * @param lanes the number of lanes
		 */
		public Passed(int lanes) {
			this(database());
		}

		private Passed(DataSource database) {
			super(() -> new JdbcLocks(database));
		}

	}

}
