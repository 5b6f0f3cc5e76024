package dev.viewstamped.benchmark.locks;

import java.util.concurrent.locks.Lock;

import dev.viewstamped.benchmark.FreeLocks;
import dev.viewstamped.benchmark.Locks;
import dev.viewstamped.benchmark.PassedLock;
import dev.viewstamped.benchmark.Settings;

import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.redis.util.RedisLockRegistry.RedisLockType;

/**
 * Spring Integration's lock registry on a Redis server.
 */
final class RedisLocks implements Locks {

	private final LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", Settings.port(0));

	private final RedisLockRegistry registry;

	private RedisLocks(RedisLockType type) {
		this.connections.afterPropertiesSet();
		this.connections.start();
		this.registry = new RedisLockRegistry(this.connections, "benchmark");
		this.registry.setRedisLockType(type);
	}

	@Override
	public AutoCloseable lock(String name) {
		Lock lock = this.registry.obtain(name);
		lock.lock();
		return lock::unlock;
	}

	@Override
	public void close() {
		this.registry.destroy();
		this.connections.destroy();
	}

	/** The uncontended workload. */
	public static final class Free extends FreeLocks {

		/**
		 * Create the workload.
		 * @param lanes the number of lanes
		 */
		public Free(int lanes) {
			super(new RedisLocks(RedisLockType.SPIN_LOCK));
		}

	}

	/**
	 * The contended workload. Waiters are notified through pub/sub, which is not the
	 * default.
	 */
	public static final class Passed extends PassedLock {

		/**
		 * Create the workload.
		 * @param lanes the number of lanes
		 */
		public Passed(int lanes) {
			super(() -> new RedisLocks(RedisLockType.PUB_SUB_LOCK));
		}

	}

}
