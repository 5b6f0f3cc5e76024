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

	private static final String VALUE = "v".repeat(Integer.getInteger(Settings.VALUE_LENGTH, 128));

	/**
	 * Large values alternate, because an unchanged value would add nothing to the log.
	 */
	private static final List<String> VALUES = (VALUE.length() > 128) ? List.of(VALUE, VALUE.replace('v', 'w'))
			: List.of(VALUE);

	private static final int PROBE_LANE = 0xFFFF;

	private static final int FILL_WINDOW = 256;

	private final Kv kv;

	private final String run;

	private final Map<Integer, Keys> few = new HashMap<>();

	private final long[] manyPuts;

	private boolean connected;

	Workload(Kv kv, LoadSpec first) {
		this.kv = kv;
		this.run = first.run();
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
				.<Keys>mapToObj((lane) -> new Keys.Share(this.run, lane, spec.lanes(), VALUE, this.manyPuts))
				.toList();
		}
		return IntStream.range(0, spec.lanes())
			.mapToObj((lane) -> this.few.computeIfAbsent(lane, (absent) -> new Keys.Few(this.run, lane, VALUES)))
			.toList();
	}

	private void awaitReady() throws Exception {
		Operation own = Operation.of(this.run, PROBE_LANE, 0, VALUE);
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

	private void fill() {
		Keys.Share all = new Keys.Share(this.run, 0, 1, VALUE, this.manyPuts);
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
