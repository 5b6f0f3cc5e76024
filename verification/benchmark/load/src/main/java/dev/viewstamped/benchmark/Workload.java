package dev.viewstamped.benchmark;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * A system under test together with the keys that loads have written to it. It outlives a
 * load if the system is {@linkplain Kv#isReusable() reusable}.
 */
final class Workload {

	private static final long READY_NANOS = TimeUnit.SECONDS.toNanos(180);

	private static final long REPLICATION_MILLIS = 1000;

	private static final int PROBE_LANE = 0xFFFF;

	private static final int FILL_WINDOW = 256;

	private final Kv kv;

	private final String run;

	private final String value;

	private final Map<Integer, Keys> few = new HashMap<>();

	private final long[] manyPuts;

	private boolean connected;

	Workload(Kv kv, LoadSpec first) {
		this.kv = kv;
		this.run = first.run();
		this.value = "v".repeat(first.valueBytes());
		this.manyPuts = new long[first.keys()];
	}

	Kv kv() {
		return this.kv;
	}

	/**
	 * Wait until the system accepts a put, and create the keys that must exist before a
	 * load.
	 * @return the keys of each lane of the load
	 */
	List<Keys> prepare(LoadSpec spec) throws Exception {
		awaitReady();
		if (spec.keys() > 0) {
			if (this.manyPuts[0] == 0) {
				fill();
			}
			return IntStream.range(0, spec.lanes())
				.<Keys>mapToObj((lane) -> new Keys.Share(this.run, lane, spec.lanes(), this.value, this.manyPuts))
				.toList();
		}
		int known = this.few.size();
		List<Keys> keys = IntStream.range(spec.firstLane(), spec.firstLane() + spec.lanes())
			.mapToObj((lane) -> this.few.computeIfAbsent(lane, (absent) -> few(lane, spec.reads())))
			.toList();
		if (spec.reads() && this.few.size() > known) {
			Thread.sleep(REPLICATION_MILLIS);
		}
		return keys;
	}

	private void awaitReady() throws Exception {
		Operation own = Operation.of(this.run, PROBE_LANE, 0, this.value);
		Operation probe = new Operation(0, 0, own.key(), own.value(), own.keyBytes(), own.valueBytes());
		long deadline = System.nanoTime() + READY_NANOS;
		while (true) {
			try {
				if (!this.connected) {
					this.kv.connect();
				}
				this.kv.put(probe).get(5, TimeUnit.SECONDS);
				this.connected = true;
				return;
			}
			catch (Exception ex) {
				this.connected = false;
				if (System.nanoTime() > deadline) {
					throw ex;
				}
				Thread.sleep(300);
			}
		}
	}

	private Keys few(int lane, boolean written) {
		Keys keys = new Keys.Few(this.run, lane, this.value);
		for (int i = 0; written && i < Keys.Few.COUNT; i++) {
			this.kv.put(keys.next()).join();
			keys.puts()[i] = 1;
		}
		return keys;
	}

	private void fill() {
		Keys.Share all = new Keys.Share(this.run, 0, 1, this.value, this.manyPuts);
		Queue<CompletableFuture<Long>> pending = new ArrayDeque<>();
		for (int index = 0; index < this.manyPuts.length; index++) {
			pending.add(this.kv.put(all.at(index)));
			if (pending.size() == FILL_WINDOW) {
				pending.remove().join();
			}
		}
		pending.forEach(CompletableFuture::join);
		Arrays.fill(this.manyPuts, 1);
	}

}
