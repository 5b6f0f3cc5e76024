package dev.viewstamped.simulator.disk;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * The content of a simulated file, both on disk and as a running process reads it. The
 * latter includes unsynced writes, which a crash may lose. Sector writes are atomic.
 */
final class SimulatedFile {

	static final int SECTOR_BYTES = 512;

	private final List<SectorWrite> unsynced = new ArrayList<>();

	private final Content cached = new Content();

	private final Content durable = new Content();

	private long lastWrite;

	byte[] read(int position, int length) {
		return this.cached.get(position, length);
	}

	int size() {
		return this.cached.size;
	}

	void write(int position, byte[] bytes) {
		this.cached.put(position, bytes);
		int done = 0;
		while (done < bytes.length) {
			int start = position + done;
			int length = Math.min(SECTOR_BYTES - start % SECTOR_BYTES, bytes.length - done);
			this.unsynced.add(new SectorWrite(++this.lastWrite, start, Arrays.copyOfRange(bytes, done, done + length)));
			done += length;
		}
	}

	/**
	 * Cut the file off. That is durable at once, which is the worst case for a crash.
	 */
	void truncate(int size) {
		this.unsynced.removeIf((write) -> write.position() >= size);
		this.cached.truncate(size);
		this.durable.truncate(size);
	}

	/**
	 * Persist all pending writes.
	 */
	void synchronize() {
		settle((write) -> true);
	}

	/**
	 * Persist some pending writes and discard the others. Later syncs do not retry the
	 * discarded writes, although reads still see them.
	 * @param random chooses the writes that persist
	 */
	void failToSynchronize(RandomGenerator random) {
		settle((write) -> random.nextBoolean());
	}

	/**
	 * Simulate a machine crash. The unsynced writes that survive are either none, a
	 * prefix, or an arbitrary set of sectors.
	 * @param random chooses the writes that survive
	 */
	void crash(RandomGenerator random) {
		int kind = random.nextInt(3);
		int prefix = (kind == 1) ? random.nextInt(this.unsynced.size() + 1) : 0;
		long lastOfPrefix = (prefix > 0) ? this.unsynced.get(prefix - 1).number() : 0;
		settle((write) -> (kind == 2) ? random.nextBoolean() : write.number() <= lastOfPrefix);
		this.cached.setTo(this.durable);
	}

	/**
	 * Corrupt a sector on disk.
	 * @param sector the index of the sector
	 * @param random determines the corruption
	 */
	void corrupt(int sector, RandomGenerator random) {
		int from = sector * SECTOR_BYTES;
		long pattern = random.nextLong();
		this.durable.damage(from, from + SECTOR_BYTES, pattern);
		this.cached.damage(from, from + SECTOR_BYTES, pattern);
	}

	int durableSectors() {
		return (this.durable.size + SECTOR_BYTES - 1) / SECTOR_BYTES;
	}

	private void settle(Predicate<SectorWrite> survives) {
		for (SectorWrite each : this.unsynced) {
			if (survives.test(each)) {
				this.durable.put(each.position(), each.bytes());
			}
		}
		this.unsynced.clear();
	}

	private record SectorWrite(long number, int position, byte[] bytes) {

	}

	/**
	 * A growable byte array. Bytes that were never written are 0.
	 */
	private static final class Content {

		private byte[] bytes = {};

		private int size;

		private void put(int position, byte[] written) {
			int end = position + written.length;
			if (end > this.bytes.length) {
				this.bytes = Arrays.copyOf(this.bytes, Math.max(end, 2 * this.bytes.length));
			}
			System.arraycopy(written, 0, this.bytes, position, written.length);
			this.size = Math.max(this.size, end);
		}

		private void truncate(int newSize) {
			this.size = Math.min(this.size, newSize);
			this.bytes = Arrays.copyOf(this.bytes, this.size);
		}

		private byte[] get(int position, int length) {
			int from = Math.min(position, this.size);
			return Arrays.copyOfRange(this.bytes, from, Math.min(from + length, this.size));
		}

		private void damage(int from, int to, long pattern) {
			for (int i = from; i < Math.min(to, this.size); i++) {
				this.bytes[i] ^= (byte) (pattern | 1);
			}
		}

		private void setTo(Content other) {
			this.bytes = Arrays.copyOf(other.bytes, other.size);
			this.size = other.size;
		}

	}

}
