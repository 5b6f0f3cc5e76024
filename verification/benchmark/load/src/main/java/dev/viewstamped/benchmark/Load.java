package dev.viewstamped.benchmark;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;

/**
 * A closed-loop load with several lanes, and its measurements.
 */
final class Load {

	private final Kv kv;

	private final LoadSpec spec;

	private final List<Lane> lanes;

	private final CountDownLatch running;

	private final LongAdder errors = new LongAdder();

	private final LongAdder violations = new LongAdder();

	private final AtomicReference<Throwable> firstFailure = new AtomicReference<>();

	private volatile Acknowledgements measured;

	private volatile boolean stopping;

	Load(Workload workload, LoadSpec spec) throws Exception {
		this.kv = workload.kv();
		this.spec = spec;
		this.lanes = workload.prepare(spec).stream().map((keys) -> new Lane(this, keys)).toList();
		this.running = new CountDownLatch(spec.lanes());
	}

	/**
	 * Run the load.
	 * @param measuring called when the measurement starts
	 */
	LoadResult run(Runnable measuring) throws IOException, InterruptedException {
		ExecutorService starters = Executors.newCachedThreadPool();
		this.lanes.forEach((lane) -> starters.execute(lane::run));
		Thread.sleep(1000L * this.spec.warmupSeconds());
		double replicaCpu = CpuTime.seconds(this.spec.pids());
		double loadCpu = CpuTime.ownSeconds();
		double idle = CpuTime.idleSeconds();
		Acknowledgements acknowledgements = new Acknowledgements();
		measuring.run();
		this.measured = acknowledgements;
		for (int second = 0; second < this.spec.seconds(); second++) {
			Thread.sleep(1000);
			acknowledgements.tick();
		}
		this.measured = null;
		acknowledgements.finish();
		replicaCpu = CpuTime.seconds(this.spec.pids()) - replicaCpu;
		loadCpu = CpuTime.ownSeconds() - loadCpu;
		idle = CpuTime.idleSeconds() - idle;
		this.stopping = true;
		boolean drained = this.running.await(10, TimeUnit.SECONDS);
		starters.shutdown();
		if (this.firstFailure.get() != null) {
			System.err.println("First failure: " + this.firstFailure.get());
		}
		return new LoadResult(acknowledgements.latency(), acknowledgements.elapsedSeconds(), replicaCpu, loadCpu, idle,
				this.errors.sum(), this.violations.sum(), drained, acknowledgements.perSecond(),
				acknowledgements.gap());
	}

	boolean isStopping() {
		return this.stopping;
	}

	CompletableFuture<Long> call(Operation operation) {
		try {
			return this.kv.put(operation);
		}
		catch (RuntimeException ex) {
			return CompletableFuture.failedFuture(ex);
		}
	}

	void acknowledged(int lane, long sentNanos, long nowNanos, boolean asExpected) {
		Acknowledgements acknowledgements = this.measured;
		if (acknowledgements != null) {
			acknowledgements.record(lane, sentNanos, nowNanos);
		}
		if (!asExpected) {
			this.violations.increment();
		}
	}

	void failed(Throwable failure) {
		this.errors.increment();
		this.firstFailure.compareAndSet(null, failure);
	}

	void onLaneStopped() {
		this.running.countDown();
	}

}
