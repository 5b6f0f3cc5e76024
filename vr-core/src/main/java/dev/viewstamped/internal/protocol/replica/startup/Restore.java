package dev.viewstamped.internal.protocol.replica.startup;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.message.HelloResponse;
import dev.viewstamped.internal.protocol.message.RestoreStatus;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Founding;
import dev.viewstamped.internal.protocol.replica.checkpoint.RestorableState;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.BackupSource;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Recovering.Phase;
import dev.viewstamped.internal.protocol.replica.report.RestoreReport;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.StateLayout;
import org.jspecify.annotations.Nullable;

/**
 * The part of the {@link Bootstrap} that decides which state a new group starts with:
 * none, or that of a backup which every founder has verified. Not in the paper.
 * <p>
 * A founder reads its backup off the event loop, and only while no member has state. It
 * keeps checking the file until the group forms, so that an operator only has to replace
 * a wrong file. If any founder has a backup, no empty group forms.
 */
public final class Restore {

	private final ReplicaState state;

	private final StateLayout layout;

	private final BackgroundExecutor background;

	private @Nullable RestorableState verified;

	private @Nullable String problem;

	/** Whether the backup is needed, because no member has state. */
	private boolean needed;

	private boolean reading;

	private long nextReadNanos;

	public Restore(ReplicaState state, StateLayout layout, BackgroundExecutor background) {
		this.state = state;
		this.layout = layout;
		this.background = background;
		this.nextReadNanos = state.nowNanos();
	}

	/**
	 * Read the backup, or check whether its file has been replaced. Call this while no
	 * member has state.
	 */
	void prepare() {
		BackupSource source = this.state.options().backup();
		this.needed = true;
		if (source == null || this.reading || this.state.nowNanos() - this.nextReadNanos < 0) {
			return;
		}
		this.reading = true;
		long startNanos = this.state.nowNanos();
		RestorableState current = this.verified;
		BackupHeader known = (current != null) ? current.header() : null;
		if (known == null) {
			boolean keepsState = this.state.kind().keepsState();
			this.background.run(() -> keepsState ? read(source) : new RestorableState(readHeader(source)),
					(read) -> onRead(read, null, startNanos), (failure) -> onRead(null, describe(failure), startNanos));
		}
		else {
			this.background.run(() -> readHeader(source).equals(known),
					(same) -> onRead(same ? current : null, null, startNanos),
					(failure) -> onRead(null, describe(failure), startNanos));
		}
	}

	private RestorableState read(BackupSource source) {
		try {
			return new RestorableState(source.read(), this.layout);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex.getMessage(), ex);
		}
	}

	private static BackupHeader readHeader(BackupSource source) {
		try {
			return source.readHeader();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex.getMessage(), ex);
		}
	}

	private static String describe(Throwable failure) {
		String text = (failure instanceof UncheckedIOException) ? String.valueOf(failure.getMessage())
				: failure.toString();
		return text.substring(0, Math.min(text.length(), RestoreStatus.MAX_PROBLEM_LENGTH));
	}

	private void onRead(@Nullable RestorableState read, @Nullable String failure, long startNanos) {
		this.reading = false;
		if (this.needed) {
			this.verified = read;
			this.problem = failure;
		}
		// Pause at least as long as the read took, so that retries do not hog the disk
		long nowNanos = this.state.time().monotonicNanos();
		this.nextReadNanos = nowNanos + Math.max(this.state.timing().viewChangeTimeoutNanos(), nowNanos - startNanos);
	}

	/**
	 * Release the backup's memory, because some member has state or no group may form.
	 */
	void release() {
		this.needed = false;
		this.verified = null;
		this.problem = null;
	}

	/**
	 * Return what this member tells the others about its backup.
	 * @return the status, or {@code null} if it is not configured to restore one
	 */
	@Nullable RestoreStatus status() {
		return (this.state.options().backup() != null)
				? new RestoreStatus(verifiedId(), this.problem, this.state.time().wallClockNanos(), resetsTime())
				: null;
	}

	private boolean resetsTime() {
		BackupSource source = this.state.options().backup();
		return source != null && source.resetsTime();
	}

	private @Nullable CheckpointId verifiedId() {
		return (this.verified != null) ? this.verified.id() : null;
	}

	/**
	 * Return whether all members have verified the same backup, or none has a backup.
	 */
	boolean agreesWith(Collection<HelloResponse> others) {
		if (this.state.options().backup() == null) {
			return others.stream().allMatch((other) -> other.restore() == null);
		}
		CheckpointId own = verifiedId();
		return own != null && others.stream()
			.map(HelloResponse::restore)
			.allMatch((other) -> other != null && own.equals(other.verified()) && other.resetsTime() == resetsTime());
	}

	/**
	 * Choose the op-number and time at which the restored group starts, once all members
	 * {@linkplain #agreesWith agree} on the backup.
	 * @return that starting point, or {@code null} if the group starts empty
	 */
	@Nullable Founding propose(Collection<HelloResponse> others) {
		if (this.verified == null) {
			return null;
		}
		long[] clocks = Stream.concat(Stream.of(status()), others.stream().map(HelloResponse::restore))
			.mapToLong((founder) -> Objects.requireNonNull(founder).wallClockNanos())
			.toArray();
		return this.verified.foundingAt(this.state.quorums().reachedByMajority(clocks), resetsTime());
	}

	/**
	 * Return whether this member can start with the proposed state.
	 * @param founding the proposed backup and starting point, or {@code null} for an
	 * empty group
	 */
	boolean accepts(@Nullable Founding founding) {
		return (founding != null) ? founding.backup().equals(verifiedId()) : this.state.options().backup() == null;
	}

	/**
	 * Build the state for a proposal that this member {@linkplain #accepts accepts}.
	 * @return the state, or {@code null} for an empty group
	 */
	@Nullable FoundingState build(@Nullable Founding founding) {
		if (founding == null) {
			return null;
		}
		RestorableState backup = Objects.requireNonNull(this.verified);
		Checkpoint checkpoint = backup.checkpoint(founding, this.state.configuration());
		return new FoundingState(checkpoint, new RestoreReport(backup.header(), founding,
				this.layout.countersAheadNanos(checkpoint.snapshot(), this.state.time().wallClockNanos())));
	}

	/**
	 * Return what a restore is waiting for.
	 * @param others the latest response of each other member, none of which has state
	 * @return the condition, or {@code null} if no member is configured to restore
	 */
	public @Nullable Condition condition(Collection<HelloResponse> others) {
		SortedMap<Integer, @Nullable RestoreStatus> founders = new TreeMap<>();
		founders.put(this.state.self(), status());
		others.forEach((other) -> founders.put(other.header().from(), other.restore()));
		if (founders.values().stream().allMatch(Objects::isNull)) {
			return null;
		}
		List<Integer> withoutBackup = new ArrayList<>();
		SortedMap<Integer, String> problems = new TreeMap<>();
		SortedMap<Integer, CheckpointId> backups = new TreeMap<>();
		founders.forEach((memberId, status) -> {
			if (status == null) {
				withoutBackup.add(memberId);
			}
			else if (status.problem() != null) {
				problems.put(memberId, status.problem());
			}
			else if (status.verified() != null) {
				backups.put(memberId, status.verified());
			}
		});
		boolean differ = Set.copyOf(backups.values()).size() > 1;
		List<Integer> keepingTime = keepingTime(founders);
		if (withoutBackup.isEmpty() && problems.isEmpty() && !differ && keepingTime.isEmpty()) {
			return new Condition.Recovering(Phase.READING_BACKUP, backups.size(), founders.size());
		}
		return new Condition.RestoreBlocked(withoutBackup, problems, differ ? backups : Map.of(), keepingTime);
	}

	/**
	 * Return the founders that lack {@code vr.restore.reset-time}, if others have set it.
	 */
	private static List<Integer> keepingTime(SortedMap<Integer, @Nullable RestoreStatus> founders) {
		List<Integer> keeping = new ArrayList<>();
		founders.forEach((memberId, status) -> {
			if (status != null && !status.resetsTime()) {
				keeping.add(memberId);
			}
		});
		return founders.values().stream().anyMatch((status) -> status != null && status.resetsTime()) ? keeping
				: List.of();
	}

	/**
	 * The state that a founder installs when it forms the group.
	 *
	 * @param checkpoint the founding checkpoint
	 * @param origin where it came from
	 */
	record FoundingState(Checkpoint checkpoint, RestoreReport origin) {
	}

}
