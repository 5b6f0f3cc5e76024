package dev.viewstamped.internal.partitioning.backup;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.feature.backup.BackupBusyException;
import dev.viewstamped.internal.feature.backup.BackupSlot;
import dev.viewstamped.internal.feature.backup.Backups;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.routing.ShardAdmin;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Takes one consistent backup of all groups. It pauses their transactions and slot moves,
 * has each group capture its state once no transaction is unfinished, and resumes them.
 * It then streams each group's part into one file, holding only one chunk of each part.
 */
final class Cut {

	private static final long POLL_MILLIS = 2;

	private static final long KEEP_ALIVE_NANOS = BackupSlot.STALL_TIMEOUT.toNanos() / 10;

	private static final Log logger = NonBlockingLog.of(Cut.class);

	private final UUID id = UUID.randomUUID();

	private final ShardAdmin admin;

	private final PartQueries queries;

	private final List<ShardEntry> groups;

	private final Duration timeout;

	private final Time time;

	private final Runnable onProgress;

	private final List<ShardEntry> reserved = new ArrayList<>();

	private long keptAliveNanos;

	/**
	 * Create a backup that has not started.
	 * @param groups all groups, in the order of their numbers
	 * @param timeout how long the groups may stay paused, and how long a request that a
	 * group rejects is retried
	 * @param onProgress is called before each request, and throws if the backup must end
	 */
	Cut(ShardAdmin admin, List<ShardEntry> groups, Duration timeout, Time time, Runnable onProgress) {
		this.admin = admin;
		this.queries = new PartQueries(admin, this.id);
		this.groups = groups;
		this.timeout = timeout;
		this.time = time;
		this.onProgress = onProgress;
		this.keptAliveNanos = time.monotonicNanos();
	}

	/**
	 * Take the backup.
	 * @throws BackupBusyException if a later attempt is likely to succeed
	 * @throws VrException if a group cannot supply its part
	 */
	BackupHeader take(Backups.Target target) throws IOException {
		try {
			reserve();
			capture();
			List<Part> parts = new ArrayList<>();
			for (ShardEntry group : this.groups) {
				parts.add(new Part(group));
			}
			BackupHeader header = BackupHeader.combining(parts.stream().map((part) -> part.header).toList(),
					Instant.ofEpochSecond(0, this.time.wallClockNanos()));
			target.accept(header, (out) -> {
				BackupFile.combine(header, parts, out);
				out.flush();
			});
			return header;
		}
		finally {
			end(this.reserved, this.queries::discard);
		}
	}

	/**
	 * Reserve every group for this backup before pausing any, so that no group is paused
	 * in vain if one of them is busy with another backup.
	 */
	private void reserve() {
		for (ShardEntry group : this.groups) {
			if (!call(group, () -> this.queries.reserve(group))) {
				throw new BackupBusyException("Another replica is taking a backup of all groups");
			}
			this.reserved.add(group);
		}
	}

	/**
	 * Pause the transactions of all groups, capture their states, and resume them. Fails
	 * if a group's pause timed out before it was resumed, because the captured states
	 * could then contain a transaction in one group but not in another.
	 */
	private void capture() {
		List<ShardEntry> paused = new ArrayList<>();
		List<ShardEntry> unconfirmed;
		try {
			long startNanos = this.time.monotonicNanos();
			for (ShardEntry group : this.groups) {
				paused.add(group);
				pause(group);
			}
			for (ShardEntry group : this.groups) {
				GroupDirectory directory = retry(group, startNanos, () -> this.queries.capture(group));
				if (group.number() == 0 && !idsOf(directory.groups()).equals(idsOf(this.groups))) {
					throw new BackupBusyException("A group has just joined or left");
				}
			}
		}
		finally {
			unconfirmed = end(paused, (group) -> this.admin.resume(group, this.id));
		}
		if (!unconfirmed.isEmpty()) {
			throw failure(unconfirmed.getFirst(),
					"its pause may have ended before all groups had captured their state");
		}
	}

	private static List<UUID> idsOf(List<ShardEntry> groups) {
		return groups.stream().map((group) -> Objects.requireNonNull(group.id())).toList();
	}

	private void pause(ShardEntry group) {
		this.onProgress.run();
		try {
			await(this.admin.pause(group, this.id, this.timeout));
		}
		catch (VrException ex) {
			throw isRetryable(ex) ? new BackupBusyException(String.valueOf(ex.getMessage()))
					: failure(group, ex.getMessage());
		}
	}

	/**
	 * Send a request that ends this backup's pause or reservation to each of the given
	 * groups, so that they need not wait for it to time out.
	 * @return the groups that have not answered with {@code true}
	 */
	private List<ShardEntry> end(List<ShardEntry> targets, Function<ShardEntry, CompletableFuture<Boolean>> request) {
		List<CompletableFuture<Boolean>> replies = targets.stream().map(request).toList();
		List<ShardEntry> unconfirmed = new ArrayList<>(targets);
		for (int i = 0; i < targets.size(); i++) {
			try {
				if (await(replies.get(i))) {
					unconfirmed.remove(targets.get(i));
				}
			}
			catch (VrException ex) {
				logger.debug("Group " + targets.get(i).number() + " has not confirmed the end of a backup", ex);
			}
		}
		return unconfirmed;
	}

	private <T> T call(ShardEntry group, Supplier<CompletableFuture<T>> request) {
		return retry(group, this.time.monotonicNanos(), request);
	}

	private <T> T retry(ShardEntry group, long sinceNanos, Supplier<CompletableFuture<T>> request) {
		while (true) {
			this.onProgress.run();
			keepAlive();
			try {
				return await(request.get());
			}
			catch (VrException ex) {
				if (!isRetryable(ex) || this.time.monotonicNanos() - sinceNanos > this.timeout.toNanos()) {
					throw failure(group, ex.getMessage());
				}
			}
			sleep();
		}
	}

	/**
	 * Periodically renew the reservation that each group holds for this backup, so that
	 * it does not time out. A failed renewal is ignored: if a reservation is lost,
	 * reading that group's data fails later.
	 */
	private void keepAlive() {
		if (this.time.monotonicNanos() - this.keptAliveNanos > KEEP_ALIVE_NANOS) {
			this.keptAliveNanos = this.time.monotonicNanos();
			this.reserved.forEach((group) -> this.queries.reserve(group));
		}
	}

	private static boolean isRetryable(VrException failure) {
		return failure instanceof CommandRejectedException rejection && rejection.isRetryable();
	}

	private static VrException failure(ShardEntry group, @Nullable String reason) {
		return new ReplicaUnavailableException(
				"A backup needs all groups, but group %s cannot supply its part: %s".formatted(group.number(), reason));
	}

	static <T> T await(CompletableFuture<T> reply) {
		try {
			return reply.get();
		}
		catch (InterruptedException _) {
			throw interrupted();
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof VrException failure) ? failure : new CompletionException(ex.getCause());
		}
	}

	private static void sleep() {
		try {
			Thread.sleep(POLL_MILLIS);
		}
		catch (InterruptedException _) {
			throw interrupted();
		}
	}

	private static VrException interrupted() {
		Thread.currentThread().interrupt();
		return new ReplicaUnavailableException("The backup was interrupted");
	}

	/**
	 * Stream that fetches one group's part of the backup, chunk by chunk.
	 */
	private final class Part extends InputStream {

		private final ShardEntry group;

		private final BackupHeader header;

		private final long sizeBytes;

		private ByteArrayInputStream chunk;

		private long receivedBytes;

		Part(ShardEntry group) throws IOException {
			this.group = group;
			this.chunk = receive(0);
			this.header = BackupFile.readHeader(this.chunk);
			this.sizeBytes = BackupFile.sizeBytes(this.header);
			this.chunk.reset();
		}

		private ByteArrayInputStream receive(long opNumber) {
			while (true) {
				byte[] bytes = call(this.group, () -> Cut.this.queries.read(this.group, opNumber, this.receivedBytes));
				if (bytes.length > 0) {
					this.receivedBytes += bytes.length;
					return new ByteArrayInputStream(bytes);
				}
				sleep();
			}
		}

		private ByteArrayInputStream remaining() {
			if (this.chunk.available() == 0 && this.receivedBytes < this.sizeBytes) {
				this.chunk = receive(this.header.opNumber());
			}
			return this.chunk;
		}

		@Override
		public int read() {
			return remaining().read();
		}

		@Override
		public int read(byte[] bytes, int offset, int length) {
			return remaining().read(bytes, offset, length);
		}

	}

}
