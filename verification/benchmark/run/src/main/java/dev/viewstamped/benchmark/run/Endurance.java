package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.benchmark.LoadResult;
import dev.viewstamped.benchmark.Settings;
import dev.viewstamped.benchmark.run.LargeGroup.Taken;
import dev.viewstamped.benchmark.run.Trial.Figures;

/**
 * A long load on a group with many keys, during which a backup is killed and returns.
 */
final class Endurance {

	private static final int CLIENTS = 64;

	private static final int HEAP_SAMPLES_IN_HALF = 6;

	private static final double MEGABYTE = 1 << 20;

	private final Row row;

	private final Cluster cluster;

	private final LargeGroup group;

	private final int seconds;

	private final Figure heapBytes = new Figure();

	private long startNanos;

	/**
	 * Fill a group with the keys of its row.
	 * @param seconds the duration of the load that {@link #run} generates
	 */
	Endurance(Row row, Cluster cluster, int seconds) throws Exception {
		this.row = row;
		this.cluster = cluster;
		this.group = new LargeGroup(cluster);
		this.seconds = seconds;
		// The first load creates the keys
		Trials.verify(cluster.load(CLIENTS, 0, 1), CLIENTS);
	}

	/**
	 * Generate the load and observe the group.
	 * @param threads runs the sampling of the disk
	 * @return whether the backup returned before the load ended
	 */
	boolean run(ExecutorService threads, Figures figures) throws Exception {
		this.cluster.startLoad(CLIENTS, 0, this.seconds);
		this.startNanos = System.nanoTime();
		Future<Long> firstHalf = threads.submit(() -> maxDiskBytes(0, this.seconds / 2));
		Future<Long> secondHalf = threads.submit(() -> maxDiskBytes(this.seconds / 2, this.seconds));
		sampleHeaps(0, this.seconds / 2.0);
		sleepUntil(this.seconds / 2.0);
		Taken taken = this.group.restartBackup();
		double returned = elapsedSeconds();
		sampleHeaps(returned, this.seconds);
		LoadResult result = Trials.verify(this.cluster.awaitLoad(), CLIENTS);
		this.cluster.checkAlive();
		double first = firstHalf.get();
		double second = secondHalf.get();

		String mode = this.row.isOnDisk() ? "durable, " : "memory, ";
		figures.add(mode + "ops/s", result.throughput(), Limit.NONE);
		figures.add(mode + "live heap, median MB", this.heapBytes.median() / MEGABYTE, Limit.atMost(1));
		figures.add(mode + "live heap, max MB", this.heapBytes.max() / MEGABYTE, Limit.atMost(1));
		figures.add(mode + "return of a backup, s", taken.seconds(), Limit.NONE);
		if (this.row.isOnDisk()) {
			figures.add(mode + "disk, max MB", Math.max(first, second) / MEGABYTE, Limit.NONE);
			figures.add(mode + "disk, max of second half over first", second / first, Limit.NONE);
		}
		figures.add(mode + "returned at second", returned, Limit.NONE);
		return returned <= this.seconds;
	}

	/**
	 * Sample the heap of every replica at regular intervals within half of the load.
	 */
	private void sampleHeaps(double fromSecond, double toSecond) throws IOException, InterruptedException {
		for (int sample = 1; sample <= HEAP_SAMPLES_IN_HALF; sample++) {
			sleepUntil(fromSecond + sample * (toSecond - fromSecond) / (HEAP_SAMPLES_IN_HALF + 1));
			for (int id = 0; id < Settings.REPLICAS && elapsedSeconds() < toSecond; id++) {
				this.heapBytes.add(this.cluster.endpoint(id).post("/heap"));
			}
		}
	}

	private long maxDiskBytes(int fromSecond, int toSecond) throws InterruptedException {
		long max = 0;
		for (int second = fromSecond; second < toSecond; second++) {
			sleepUntil(second);
			max = Math.max(max, this.cluster.diskBytes());
		}
		return max;
	}

	private void sleepUntil(double second) throws InterruptedException {
		TimeUnit.MILLISECONDS.sleep(Math.round(1e3 * (second - elapsedSeconds())));
	}

	private double elapsedSeconds() {
		return (System.nanoTime() - this.startNanos) / 1e9;
	}

}
