package dev.viewstamped.internal.feature.backup;

import java.io.BufferedOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReadToken;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.handler.execution.LocalSnapshots;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.replica.port.CapturedState;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.runtime.ReplicaRuntime;
import dev.viewstamped.internal.status.NodeReport;
import org.jspecify.annotations.Nullable;

/**
 * Takes backups of the local replica, one at a time. The event loop only captures the
 * state. All other work happens on the caller's thread. If the application has several
 * groups, {@link AllGroups} takes one backup of all of them.
 */
public final class Backups {

	private static final int BUFFER_BYTES = 64 * 1024;

	private static final long POLL_MILLIS = 20;

	private final GroupSettings settings;

	private final ReplicaRuntime runtime;

	private final ChangeFeed changes;

	private final Time time;

	private final BackupSlot slot;

	private volatile AllGroups allGroups = AllGroups.UNSUPPORTED;

	private volatile @Nullable CompletedBackup last;

	public Backups(GroupSettings settings, ReplicaRuntime runtime, ChangeFeed changes, Time time) {
		this.settings = settings;
		this.runtime = runtime;
		this.changes = changes;
		this.time = time;
		this.slot = new BackupSlot(time::monotonicNanos);
	}

	public void setAllGroups(AllGroups allGroups) {
		this.allGroups = allGroups;
	}

	ReplicaRuntime runtime() {
		return this.runtime;
	}

	/**
	 * Take a backup.
	 * @param stale {@code true} to take whatever this replica has applied, or
	 * {@code false} to wait, as a linearizable read does, until that includes every
	 * acknowledged command
	 * @param target receives the backup once it is built
	 * @throws BackupBusyException if this replica is taking another backup
	 * @throws BackupRefusedException if there are several groups, and the backup is stale
	 * or this is a witness
	 * @throws VrException if this replica cannot supply the state, or is stopping
	 * @throws IOException if the target fails
	 */
	public BackupHeader take(boolean stale, Target target) throws IOException {
		return take(stale, () -> {
		}, target);
	}

	/**
	 * Take a backup, and report regularly that it makes progress.
	 */
	BackupHeader take(boolean stale, Runnable listener, Target target) throws IOException {
		try (BackupSlot.Claim claim = this.slot.claim()) {
			Runnable onProgress = () -> {
				claim.renew();
				listener.run();
			};
			onProgress.run();
			long startNanos = this.time.monotonicNanos();
			CapturedState state = capture(stale, onProgress);
			BackupHeader header;
			if (this.settings.links().number() == 0 && this.settings.layout().isSelfContained(state.snapshot().get())) {
				header = write(state, onProgress, target);
			}
			else {
				checkNotStale(stale);
				Prepared ofAllGroups = this.allGroups.prepare(state, onProgress);
				// Drop the snapshot, which would retain memory for the whole backup
				state = null;
				header = ofAllGroups.take(target);
			}
			this.last = new CompletedBackup(header, Duration.ofNanos(this.time.monotonicNanos() - startNanos));
			return header;
		}
	}

	private static void checkNotStale(boolean stale) {
		if (stale) {
			throw new BackupRefusedException("A stale backup is not possible once an application has had several "
					+ "groups, because it may hold half of a transaction and could not be restored. "
					+ "Take a backup without consistency=stale, which needs a quorum in every group");
		}
	}

	/**
	 * Encode a captured state of this group as a backup, and pass it to the target.
	 * @param onProgress is called regularly, and throws if the backup must end
	 */
	public BackupHeader write(CapturedState state, Runnable onProgress, Target target) throws IOException {
		BackupThrottle throttle = new BackupThrottle(this.changes::appliedNumber, LockSupport::parkNanos);
		IntConsumer progress = (length) -> {
			onProgress.run();
			throttle.processed(length);
		};
		BackupFile backup = state.toBackup(this.settings.transport().group(),
				Instant.ofEpochSecond(0, this.time.wallClockNanos()), this.settings.layout(), progress);
		target.accept(backup.header(), (out) -> {
			OutputStream buffered = new BufferedOutputStream(new ProgressStream(out, progress::accept), BUFFER_BYTES);
			backup.write(buffered);
			buffered.flush();
		});
		return backup.header();
	}

	public CapturedState capture(boolean stale, Runnable onProgress) {
		ReplicaReport replica = replicaWithState();
		ReadToken required = stale ? new ReadToken(replica.groupId(), 0, replica.commitNumber()) : readIndex();
		long deadlineNanos = this.time.monotonicNanos() + this.settings.requestTimeout().toNanos();
		try {
			while (true) {
				onProgress.run();
				long remainingNanos = deadlineNanos - this.time.monotonicNanos();
				if (remainingNanos <= 0) {
					throw notCaughtUp();
				}
				Optional<CapturedState> state = this.runtime.captureState(required.opNumber())
					.get(remainingNanos, TimeUnit.NANOSECONDS)
					.filter((captured) -> captured.groupId().equals(required.groupId()));
				if (state.isPresent()) {
					return state.get();
				}
				replicaWithState();
				Thread.sleep(POLL_MILLIS);
			}
		}
		catch (TimeoutException _) {
			throw notCaughtUp();
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			throw new ReplicaUnavailableException("The backup was interrupted");
		}
		catch (ExecutionException ex) {
			throw new IllegalStateException("The state cannot be captured", ex.getCause());
		}
	}

	private ReplicaReport replicaWithState() {
		NodeReport report = this.runtime.report();
		ReplicaReport replica = Objects.requireNonNull(report.replica());
		boolean intact = switch (replica.condition()) {
			case Condition.Succeeded _, Condition.Yielded _ -> true;
			case null, default -> replica.status() != Status.STOPPED && replica.status() != Status.RECOVERING;
		};
		if (intact) {
			return replica;
		}
		GroupCondition condition = report.condition();
		String problem = (replica.status() == Status.STOPPED)
				? "This replica has stopped, and its state cannot be trusted" : "This replica has no state to back up";
		boolean onDisk = switch (replica.condition()) {
			case Condition.Fenced _ -> true;
			case Condition.Discovering it -> it.reason() == Condition.Discovering.Reason.OTHER_GROUP;
			case null, default -> false;
		};
		throw new ReplicaUnavailableException(
				(onDisk ? "This instance has not resumed from its directory" : problem + ". Ask another replica")
						+ ((condition != null)
								? ". Its condition is '%s': %s".formatted(condition.code().label(), condition.message())
								: ""));
	}

	/**
	 * Return the log position that a linearizable read must wait for. Uses the low-level
	 * client, because {@code VrOperations} is not usable on a witness.
	 */
	private ReadToken readIndex() {
		try {
			Duration timeout = this.settings.requestTimeout();
			QueryReply reply = this.runtime.client()
				.query(PayloadMapper.header(LocalSnapshots.QUERY), Consistency.LINEARIZABLE, 0, timeout)
				.get(2 * timeout.toNanos(), TimeUnit.NANOSECONDS);
			return new ReadToken(reply.groupId(), reply.epoch(), reply.opNumber());
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			throw new ReplicaUnavailableException("The backup was interrupted");
		}
		catch (TimeoutException _) {
			throw notCaughtUp();
		}
		catch (ExecutionException ex) {
			throw new ReplicaUnavailableException("This replica cannot confirm that its state is current: "
					+ Objects.requireNonNull(ex.getCause()).getMessage()
					+ (this.allGroups.areKnown() ? ""
							: ". If the group has lost its majority, take the backup with consistency=stale, "
									+ "which may lack acknowledged commands"));
		}
	}

	private ReplicaUnavailableException notCaughtUp() {
		return new ReplicaUnavailableException(
				"This replica has not caught up with the group within %s ms. Try again, or ask another replica"
					.formatted(this.settings.requestTimeout().toMillis()));
	}

	public boolean isRunning() {
		return this.slot.isTaken();
	}

	public @Nullable CompletedBackup last() {
		return this.last;
	}

	/**
	 * End the running backup, and refuse later ones.
	 */
	void close() {
		this.slot.close();
		this.allGroups.close();
	}

	/**
	 * Takes the backups of an application that has had several groups.
	 */
	public interface AllGroups {

		/** Refuses, because one group's state may hold half of a transaction. */
		AllGroups UNSUPPORTED = (_, _) -> {
			throw new BackupRefusedException("The state belongs to an application with several groups. "
					+ "A backup of those needs the module 'dev.viewstamped:vr-groups'");
		};

		/**
		 * Determine which groups a backup must include.
		 * @param state the current state of the local group, which must not be retained
		 * @param onProgress is called regularly, and throws if the backup must end
		 */
		Prepared prepare(CapturedState state, Runnable onProgress);

		/**
		 * Return whether this process knows of more than one group.
		 */
		default boolean areKnown() {
			return false;
		}

		/**
		 * Stop supplying this group's state to the backups of other processes.
		 */
		default void close() {
		}

	}

	/**
	 * A backup of all groups that has not started.
	 */
	@FunctionalInterface
	public interface Prepared {

		BackupHeader take(Target target) throws IOException;

	}

	/**
	 * Where a backup goes.
	 */
	@FunctionalInterface
	public interface Target {

		/**
		 * Store or send a backup.
		 * @param header the header of the backup
		 * @param content writes the whole file, and throws a {@link VrException} if the
		 * backup must end
		 * @throws IOException if that fails
		 */
		void accept(BackupHeader header, BackupDirectory.Content content) throws IOException;

	}

	/**
	 * Reports each write. A large page is written in parts, so that a slow target is not
	 * mistaken for one that has stalled, and a file channel needs little direct memory.
	 */
	static final class ProgressStream extends FilterOutputStream {

		private final Progress progress;

		ProgressStream(OutputStream out, Progress progress) {
			super(out);
			this.progress = progress;
		}

		@Override
		public void write(byte[] bytes, int offset, int length) throws IOException {
			for (int done = 0; done < length; done += BUFFER_BYTES) {
				int part = Math.min(BUFFER_BYTES, length - done);
				this.progress.accept(part);
				this.out.write(bytes, offset + done, part);
			}
		}

		interface Progress {

			void accept(int bytes) throws IOException;

		}

	}

}
