package dev.viewstamped.internal.partitioning.backup;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.feature.backup.BackupSlot;
import dev.viewstamped.internal.feature.backup.Backups;
import dev.viewstamped.internal.protocol.replica.port.CapturedState;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.shard.routing.ShardAdmin;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Serves this group's state, in chunks, to the process that writes a backup of all
 * groups. It serves one backup at a time. A background thread captures and encodes the
 * state, one chunk ahead of the reading process, and gives up if that process has not
 * been in contact for {@link BackupSlot#STALL_TIMEOUT}.
 * <p>
 * The methods never block, and any call may be repeated. If this replica cannot serve a
 * call, it throws a {@link VrException}, which is a retryable
 * {@link CommandRejectedException} if another replica may be able to.
 */
final class PartExport {

	private static final int CHUNK_BYTES = 256 * 1024;

	private static final long CHECK_MILLIS = 1000;

	private static final byte[] NONE = {};

	private static final Log logger = NonBlockingLog.of(PartExport.class);

	private final Time time;

	private final GroupThreads threads;

	private final Backups backups;

	private @Nullable Reservation current;

	private boolean closed;

	PartExport(Backups backups, Time time, GroupThreads threads) {
		this.time = time;
		this.threads = threads;
		this.backups = backups;
	}

	/**
	 * Reserve this replica for a backup, or extend the reservation.
	 * @return {@code false} if it is reserved for another backup
	 */
	synchronized boolean reserve(UUID cut) {
		checkOpen();
		if (this.current == null || this.current.isAbandoned()) {
			this.current = new Reservation(cut);
		}
		return reservationOf(cut) != null;
	}

	private void checkOpen() {
		if (this.closed) {
			throw new ReplicaUnavailableException("its replica is stopping");
		}
	}

	private @Nullable Reservation reservationOf(UUID cut) {
		if (this.current == null || !this.current.cut.equals(cut)) {
			return null;
		}
		this.current.contactNanos = this.time.monotonicNanos();
		return this.current;
	}

	/**
	 * Start capturing the applied state for a {@linkplain ShardAdmin#cutOf backup of all
	 * groups}, unless that has already started.
	 * @return whether the state has been captured
	 */
	synchronized boolean capture(UUID cut) {
		if (!reserve(cut)) {
			throw new CommandRejectedException("its replica is busy with another backup", true);
		}
		Reservation reservation = Objects.requireNonNull(this.current);
		if (!reservation.started) {
			reservation.started = true;
			this.threads.newThread("backup-part", () -> export(reservation)).start();
		}
		reservation.checkFailure();
		return reservation.opNumber > 0;
	}

	/**
	 * Return the next chunk of this group's backup data, which starts with a header.
	 * @param opNumber the op-number in the header, or 0 if the caller has yet to read it
	 * @param offset the number of bytes that the caller has already received
	 * @return the chunk, or an empty array if it is not ready
	 */
	synchronized byte[] read(UUID cut, long opNumber, long offset) {
		checkOpen();
		Reservation reservation = reservationOf(cut);
		if (reservation == null || !reservation.started || offset > reservation.endOfOffered()
				|| (opNumber > 0 && opNumber != reservation.opNumber)) {
			throw new CommandRejectedException("its primary has changed", true);
		}
		reservation.checkFailure();
		if (offset == reservation.endOfOffered() && reservation.next != null) {
			reservation.offset = offset;
			reservation.offered = reservation.next;
			reservation.next = null;
			notifyAll();
		}
		return (offset == reservation.offset) ? reservation.offered : NONE;
	}

	/**
	 * End the reservation, and release the captured state.
	 */
	synchronized void discard(UUID cut) {
		if (reservationOf(cut) != null) {
			this.current = null;
			notifyAll();
		}
	}

	synchronized void close() {
		this.closed = true;
		this.current = null;
		notifyAll();
	}

	private void export(Reservation reservation) {
		try {
			CapturedState state = this.backups.capture(true, () -> checkWanted(reservation));
			if (!reservation.cut.equals(ShardAdmin.cutOf(state.snapshot().get()::map))) {
				throw new ReplicaUnavailableException("its pause ended before its state was captured");
			}
			synchronized (this) {
				reservation.opNumber = state.viewstamp().opNumber();
			}
			this.backups.write(state, () -> checkWanted(reservation),
					(_, content) -> content.writeTo(new BufferedOutputStream(reservation, CHUNK_BYTES)));
		}
		catch (IOException | RuntimeException | Error ex) {
			boolean expected = ex instanceof VrException;
			if (!expected) {
				logger.warn("This group's part of a backup cannot be written", ex);
			}
			synchronized (this) {
				reservation.failure = expected ? ex.getMessage() : ex.toString();
			}
		}
	}

	private synchronized void checkWanted(Reservation reservation) {
		if (this.current != reservation || reservation.isAbandoned()) {
			throw new ReplicaUnavailableException(
					"its part was not read for %s s".formatted(BackupSlot.STALL_TIMEOUT.toSeconds()));
		}
	}

	private synchronized void offer(Reservation reservation, byte[] chunk) throws InterruptedIOException {
		try {
			while (reservation.next != null) {
				checkWanted(reservation);
				wait(CHECK_MILLIS);
			}
			reservation.next = chunk;
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			throw new InterruptedIOException();
		}
	}

	/**
	 * The progress of one backup, and the stream that its part is written to. The
	 * enclosing instance guards the fields.
	 */
	private final class Reservation extends OutputStream {

		private final UUID cut;

		private long contactNanos;

		private boolean started;

		/** The op-number of the captured state, or 0 until it has been captured. */
		private long opNumber;

		/** The last chunk that was read, which is retained in case its reply is lost. */
		private byte[] offered = NONE;

		private long offset;

		private byte @Nullable [] next;

		private @Nullable String failure;

		Reservation(UUID cut) {
			this.cut = cut;
		}

		boolean isAbandoned() {
			return PartExport.this.time.monotonicNanos() - this.contactNanos > BackupSlot.STALL_TIMEOUT.toNanos();
		}

		long endOfOffered() {
			return this.offset + this.offered.length;
		}

		void checkFailure() {
			if (this.failure != null) {
				throw new ReplicaUnavailableException(this.failure);
			}
		}

		@Override
		public void write(int value) throws IOException {
			offer(this, new byte[] { (byte) value });
		}

		@Override
		public void write(byte[] bytes, int start, int length) throws IOException {
			offer(this, Arrays.copyOfRange(bytes, start, start + length));
		}

	}

}
