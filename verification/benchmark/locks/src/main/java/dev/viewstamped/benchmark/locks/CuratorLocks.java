package dev.viewstamped.benchmark.locks;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import dev.viewstamped.benchmark.FreeLocks;
import dev.viewstamped.benchmark.Locks;
import dev.viewstamped.benchmark.PassedLock;
import dev.viewstamped.benchmark.Settings;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryOneTime;

/**
 * Curator's mutex on ZooKeeper.
 */
final class CuratorLocks implements Locks {

	private static final int RETRY_MILLIS = 300;

	private final CuratorFramework client = CuratorFrameworkFactory.newClient(String.join(",", Settings.addresses()),
			new RetryOneTime(RETRY_MILLIS));

	private final Map<String, InterProcessMutex> mutexes = new ConcurrentHashMap<>();

	private CuratorLocks() {
		this.client.start();
	}

	@Override
	public AutoCloseable lock(String name) throws Exception {
		InterProcessMutex mutex = this.mutexes.computeIfAbsent(name,
				(key) -> new InterProcessMutex(this.client, "/locks/" + key));
		mutex.acquire();
		return mutex::release;
	}

	@Override
	public void close() {
		this.client.close();
	}

	/** The uncontended workload. */
	public static final class Free extends FreeLocks {

		/**
		 * Create the workload.
		 * @param lanes the number of lanes
		 */
		public Free(int lanes) {
			super(new CuratorLocks());
		}

	}

	/** The contended workload. */
	public static final class Passed extends PassedLock {

		/**
		 * Create the workload.
		 * @param lanes the number of lanes
		 */
		public Passed(int lanes) {
			super(CuratorLocks::new);
		}

	}

}
