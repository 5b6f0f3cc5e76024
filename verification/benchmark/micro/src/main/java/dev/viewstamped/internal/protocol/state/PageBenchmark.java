package dev.viewstamped.internal.protocol.state;

import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;

import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Benchmarks puts and gets on a map. The pages on the path to a key are copied if they
 * have been shared, and modified in place otherwise.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class PageBenchmark {

	/** A prime, so that keys are not accessed in order. */
	private static final int STEP = 7919;

	private static final int KEY_LENGTH = 16;

	private static final int VALUE_LENGTH = 130;

	/**
	 * The number of entries in the map.
	 */
	@Param({ "1000", "100000", "3000000" })
	public int size;

	private final StateMap map = new StateMaps().map("m");

	private int next;

	/**
	 * Fill the map, and pack its pages as a checkpoint does.
	 */
	@Setup
	public void setUp() {
		for (int i = 0; i < this.size; i++) {
			this.map.put(key(), new byte[VALUE_LENGTH]);
		}
		this.map.share().root().seal(new Digester());
	}

	/**
	 * Change the value of a key.
	 */
	@Benchmark
	public void put() {
		this.map.put(key(), new byte[VALUE_LENGTH]);
	}

	/**
	 * Change the value of a key after the entries have been shared.
	 */
	@Benchmark
	public void putAfterSharing() {
		this.map.share();
		this.map.put(key(), new byte[VALUE_LENGTH]);
	}

	/**
	 * Look up a key.
	 * @return its value
	 */
	@Benchmark
	public Object get() {
		return this.map.entries().get(key());
	}

	private byte[] key() {
		this.next = (this.next + STEP) % this.size;
		return ByteBuffer.allocate(KEY_LENGTH).putLong(this.next).array();
	}

}
