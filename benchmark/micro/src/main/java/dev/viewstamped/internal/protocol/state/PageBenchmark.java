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
 * Puts into a map and reads from it. Pages on the way to the key are copied if someone
 * has been shown them, and else change in place.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class PageBenchmark {

	/** Prime, so that keys do not come in their order. */
	private static final int STEP = 7919;

	private static final int KEY_LENGTH = 16;

	private static final int VALUE_LENGTH = 130;

	/**
	 * Entries in the map.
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
	 * Change the value of a key after the entries have been shown to someone.
	 */
	@Benchmark
	public void putAfterSharing() {
		this.map.share();
		this.map.put(key(), new byte[VALUE_LENGTH]);
	}

	/**
	 * Look a key up.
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
