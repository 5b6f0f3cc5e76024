package dev.viewstamped.internal.feature.cache;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import dev.viewstamped.Command;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.cache.InvalidationLog.Invalidation;
import dev.viewstamped.internal.spi.BinaryValue;
import dev.viewstamped.internal.spi.Essential;
import dev.viewstamped.internal.spi.LocalQuery;
import dev.viewstamped.internal.spi.Urgent;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.jspecify.annotations.Nullable;

/**
 * The commands and queries of the {@link CacheStore}. Each key is a {@link KeyDigest}.
 */
final class CacheCommands {

	private CacheCommands() {
	}

	@UsesGlobalState
	record Get(String cache, UUID key) implements LocalQuery<@Nullable Entry> {
	}

	/** Query for the bytes that a shared cache uses. */
	@UsesGlobalState
	record Measure(String cache) implements LocalQuery<Long> {
	}

	/** Command that stores a value. */
	@UsesGlobalState
	record Put(String cache, UUID key, byte[] value, boolean ifAbsent, CacheSettings.Shared settings,
			Invalidation invalidation) implements Command<Stored>, BinaryValue {

		Put(ByteReader in) throws MalformedDataException {
			this(in.readString(in.remaining()), in.readUuid(), in.readBytes(), in.readBoolean(),
					new CacheSettings.Shared(Duration.ofMillis(in.readNumber()), in.readNumber(), in.readBoolean(),
							in.readList(in.remaining(), ByteReader::readNumber)),
					new Invalidation(in.readUuid(), in.readInt(), in.readOptional(ByteReader::readLong)));
		}

		@Override
		public void writeTo(ByteWriter out) {
			out.writeString(this.cache);
			out.writeUuid(this.key);
			out.writeBytes(this.value);
			out.writeBoolean(this.ifAbsent);
			out.writeNumber(this.settings.timeToLive().toMillis());
			out.writeNumber(this.settings.maxBytes());
			out.writeBoolean(this.settings.reloadable());
			out.writeList(this.settings.allMaxBytes(), ByteWriter::writeNumber);
			out.writeUuid(this.invalidation.origin());
			out.writeInt(this.invalidation.cache());
			out.writeOptional(this.invalidation.key(), ByteWriter::writeLong);
		}

	}

	/**
	 * The result of a {@link Put}.
	 *
	 * @param existing the entry that has prevented it, if any
	 * @param usedBytes the size of the cache if the command has enlarged it, or else 0
	 */
	record Stored(@Nullable Entry existing, long evictions, long usedBytes, long limitBytes) implements BinaryValue {

		Stored(ByteReader in) throws MalformedDataException {
			this(in.readOptional(Entry::new), in.readNumber(), in.readNumber(), in.readNumber());
		}

		@Override
		public void writeTo(ByteWriter out) {
			out.writeOptional(this.existing, (writer, entry) -> entry.writeTo(writer));
			out.writeNumber(this.evictions);
			out.writeNumber(this.usedBytes);
			out.writeNumber(this.limitBytes);
		}

	}

	/**
	 * Command that evicts from a cache of either kind.
	 *
	 * @param key the shared entry to remove, or {@code null} for none
	 * @param onwards whether to remove the following entries too, in batches
	 * @param invalidation what the local caches evict
	 */
	@UsesGlobalState
	record Remove(String cache, @Nullable UUID key, boolean onwards,
			Invalidation invalidation) implements Command<Removed>, Essential, Urgent {

		static Remove all(String cache, UUID origin) {
			return new Remove(cache, new UUID(0, 0), true, new Invalidation(origin, cache.hashCode(), null));
		}

		/**
		 * Execute all batches, and return whether there was a shared entry. If the
		 * calling thread cannot wait for a batch, the remaining ones are still sent.
		 */
		boolean execute(VrOperations operations, Function<Remove, Removed> executor) {
			Remove batch = this;
			try {
				Removed first = executor.apply(batch);
				for (UUID next = first.next(); next != null; next = executor.apply(batch).next()) {
					batch = from(next);
				}
				return first.any();
			}
			catch (CommandOutcomeUnknownException ex) {
				if (this.onwards) {
					// The caller gets the exception whatever becomes of these batches
					batch.submit(operations);
				}
				throw ex;
			}
		}

		/** Execute all batches without blocking. */
		CompletableFuture<Boolean> submit(VrOperations operations) {
			return operations.submit(this)
				.thenCompose(
						(result) -> (result.value().next() != null) ? from(result.value().next()).submit(operations)
								: CompletableFuture.completedFuture(result.value().any()));
		}

		private Remove from(UUID next) {
			return new Remove(this.cache, next, true, this.invalidation);
		}

	}

	/** Whether there was a shared entry, and the key at which the next batch starts. */
	record Removed(boolean any, @Nullable UUID next) {
	}

	/** A serialized value, with the start of the period in which it expires. */
	record Entry(long period, byte[] value) implements BinaryValue {

		Entry(ByteReader in) throws MalformedDataException {
			this(in.readNumber(), in.readBytes());
		}

		@Override
		public void writeTo(ByteWriter out) {
			out.writeNumber(this.period);
			out.writeBytes(this.value);
		}

	}

}
