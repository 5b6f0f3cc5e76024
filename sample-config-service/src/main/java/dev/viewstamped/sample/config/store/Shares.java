package dev.viewstamped.sample.config.store;

import java.util.Map;
import java.util.Optional;

import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;

/**
 * Divides a bounded space among applications. Each one only ever gives up its own
 * records, and does so while the space is full and it uses more than an equal share. The
 * total therefore exceeds the bound until those that use more than their share write
 * again, at worst by a factor that grows with the logarithm of their number.
 */
final class Shares {

	private final ReplicatedMap<String, Long> bytesByApplication;

	private final ReplicatedValue<Long> totalBytes;

	private final long maxBytes;

	Shares(ReplicatedState state, String name, long maxBytes) {
		this.bytesByApplication = state.map(name + "-shares", String.class, Long.class);
		this.totalBytes = state.value(name + "-size", Long.class, 0L);
		this.maxBytes = maxBytes;
	}

	long bytesOf(String application) {
		return this.bytesByApplication.getOrDefault(application, 0L);
	}

	/**
	 * Count the given size for an application, or release it if it is negative.
	 */
	void add(String application, long bytes) {
		long sum = bytesOf(application) + bytes;
		if (sum > 0) {
			this.bytesByApplication.put(application, sum);
		}
		else {
			this.bytesByApplication.remove(application);
		}
		this.totalBytes.set(this.totalBytes.get() + bytes);
	}

	boolean isExceededBy(String application) {
		return this.totalBytes.get() > this.maxBytes
				&& bytesOf(application) > this.maxBytes / this.bytesByApplication.size();
	}

	Optional<String> largest() {
		return this.bytesByApplication.entries().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
	}

}
