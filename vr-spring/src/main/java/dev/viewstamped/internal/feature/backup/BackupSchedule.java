package dev.viewstamped.internal.feature.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.GroupStatus;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.BackupHeader;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this replica writes a backup to its directory: whenever the directory has
 * no backup of the present group that is younger than the interval. The directory is the
 * only state of the schedule, so restarts and view changes do not affect it. Replicas
 * that share a directory write one backup between them, and replicas with directories of
 * their own write one each.
 */
public final class BackupSchedule {

	private static final Log logger = NonBlockingLog.of(BackupSchedule.class);

	/** The longest time between two scans of the backup directory. */
	private static final Duration MAX_WAIT = Duration.ofSeconds(10);

	private static final Duration SHORT_WAIT = Duration.ofMillis(100);

	/**
	 * Replicas that start a backup at the same time retry after different delays, chosen
	 * by the member ID modulo this number.
	 */
	private static final int TURNS = 7;

	private static final Duration MAX_RETRY_WAIT = Duration.ofSeconds(30);

	/**
	 * How far in the future a backup may be dated, to allow for clock skew. Also how long
	 * another replica's partial backup file may stay unchanged before it is ignored.
	 */
	private static final Duration TOLERANCE = Duration.ofMinutes(1);

	private static final Duration MAX_STANDSTILL = Duration.ofMinutes(1);

	private final BackupDirectory directory;

	private final Duration interval;

	private final int retain;

	private final Source source;

	private final Supplier<Instant> clock;

	private final Instant startedAt;

	private final AtomicLong failures = new AtomicLong();

	private volatile List<BackupHeader> files = List.of();

	private volatile @Nullable Failure lastFailure;

	private volatile boolean stopped;

	/** When the running call last made progress, or {@code null} between calls. */
	private volatile @Nullable Instant progressAt;

	private @Nullable Instant loggedHang;

	/** Whether the replica has been able to serve since it started. */
	private boolean hasServed;

	private boolean prepared;

	BackupSchedule(BackupDirectory directory, Duration interval, int retain, Source source, Supplier<Instant> clock) {
		this.directory = directory;
		this.interval = interval;
		this.retain = retain;
		this.source = source;
		this.clock = clock;
		this.startedAt = clock.get();
	}

	/**
	 * Take a backup if one is due. Only one thread may call this.
	 * @return how long to wait before the next call
	 */
	Duration runIfDue() {
		recordProgress();
		try {
			return run();
		}
		finally {
			this.progressAt = null;
		}
	}

	private void recordProgress() {
		this.progressAt = this.clock.get();
	}

	private Duration run() {
		if (!this.prepared && !prepare()) {
			return min(this.interval, MAX_RETRY_WAIT);
		}
		GroupStatus status = this.source.status();
		this.hasServed |= status.available();
		GroupStatus.Replica replica = status.replica();
		if (!this.hasServed || replica == null) {
			return SHORT_WAIT;
		}
		try {
			Duration remaining = untilDue(replica.groupId());
			if (remaining.compareTo(Duration.ZERO) > 0) {
				return min(remaining, MAX_WAIT);
			}
			return tryBackup(replica) ? SHORT_WAIT
					: SHORT_WAIT.multipliedBy(1 + Math.floorMod(replica.memberId(), TURNS));
		}
		catch (BackupBusyException _) {
			return min(this.interval, Duration.ofSeconds(1));
		}
		catch (IOException | RuntimeException | OutOfMemoryError ex) {

			failed("The scheduled backup to " + this.directory.path() + " failed", ex);
			return min(this.interval, MAX_RETRY_WAIT);
		}
	}

	/**
	 * Check the directory, so that a problem shows before a backup is due.
	 */
	private boolean prepare() {
		try {
			this.files = this.directory.list();
			this.directory.prepare();
			this.prepared = true;
			this.lastFailure = null;
		}
		catch (IOException ex) {
			failed("Backups cannot be written to " + this.directory.path() + " ('vr.backup.directory')", ex);
		}
		return this.prepared;
	}

	private Duration untilDue(@Nullable UUID groupId) throws IOException {
		this.files = this.directory.list();
		Instant now = this.clock.get();
		return credibleFiles(now).filter((header) -> header.groupId().equals(groupId))
			.findFirst()
			.map((header) -> Duration.between(now, header.takenAt().plus(this.interval)))
			.orElse(Duration.ZERO);
	}

	/**
	 * Return the backups that are not dated in the future. A future date would suspend
	 * the schedule, while the reported age would look healthy.
	 */
	private Stream<BackupHeader> credibleFiles(Instant now) {
		return this.files.stream().filter((header) -> header.takenAt().isBefore(now.plus(TOLERANCE)));
	}

	/**
	 * Take a backup, unless another replica is doing so or has just done so. Each replica
	 * creates its partial file before it looks for others, so two cannot miss each other.
	 */
	private boolean tryBackup(GroupStatus.Replica replica) throws IOException {
		BackupHeader header;
		try (BackupDirectory.Draft draft = this.directory.draft(Math.max(0, replica.memberId()))) {
			if (draft.hasRival(this.clock.get(), min(this.interval, TOLERANCE))
					|| untilDue(replica.groupId()).compareTo(Duration.ZERO) > 0) {
				return false;
			}
			LongSupplier nanoTime = () -> Duration.between(this.startedAt, this.clock.get()).toNanos();
			header = this.source.take(this::recordProgress,
					(taken, content) -> draft.publish(taken, draft.syncedInSteps(content, nanoTime)));
		}
		this.lastFailure = null;
		logger.info("Wrote the backup %s (%s bytes)"
			.formatted(this.directory.path().resolve(BackupDirectory.fileName(header)), BackupFile.sizeBytes(header)));
		try {
			this.directory.prune(header, this.retain);
		}
		catch (IOException ex) {
			failed("Old backups in " + this.directory.path() + " cannot be deleted", ex);
		}
		this.files = this.directory.list();
		return true;
	}

	private void failed(String what, Throwable ex) {
		if (this.stopped) {
			logger.debug(what + " while the replica was stopping", ex);
			return;
		}
		String message = what + ": " + ((ex instanceof VrException) ? ex.getMessage() : ex);
		this.lastFailure = new Failure(this.clock.get(), message);
		this.failures.incrementAndGet();
		logger.warn(message, (ex instanceof VrException || ex instanceof IOException) ? null : ex);
	}

	/**
	 * Log once that {@link #runIfDue()} hangs. Only one other thread may call this.
	 * @return how long to wait before the next call
	 */
	Duration logIfHanging() {
		Failure hang = hang();
		if (hang != null && !hang.time().equals(this.loggedHang)) {
			this.loggedHang = hang.time();
			logger.warn(hang.message());
		}
		return MAX_WAIT;
	}

	private @Nullable Failure hang() {
		Instant since = this.progressAt;
		if (since == null || this.clock.get().isBefore(since.plus(MAX_STANDSTILL))) {
			return null;
		}
		return new Failure(since,
				"The scheduled backup to %s has made no progress since %s. Check the mount of 'vr.backup.directory'"
					.formatted(this.directory.path(), since));
	}

	private static Duration min(Duration first, Duration second) {
		return (first.compareTo(second) <= 0) ? first : second;
	}

	/**
	 * Stop reporting failures, because the shutdown is about to abort any running backup.
	 */
	void stop() {
		this.stopped = true;
	}

	/**
	 * Return the age of the newest backup in the directory, whichever replica wrote it.
	 * @return the age, or the time since this process started if there is no backup
	 */
	public Duration age() {
		Instant now = this.clock.get();
		Instant since = credibleFiles(now).findFirst().map(BackupHeader::takenAt).orElse(this.startedAt);
		return since.isAfter(now) ? Duration.ZERO : Duration.between(since, now);
	}

	/**
	 * Return the backups that the latest scan of the directory found. Never blocks.
	 * @return their headers, the newest first
	 */
	public List<BackupHeader> files() {
		return this.files;
	}

	public long failures() {
		return this.failures.get();
	}

	/**
	 * Return the latest failure on this replica, which includes a backup that hangs.
	 * @return the failure, or {@code null} if there is none or any replica has written a
	 * backup since
	 */
	public @Nullable Failure lastFailure() {
		Failure hang = hang();
		if (hang != null) {
			return hang;
		}
		Failure failure = this.lastFailure;
		// Another replica may have taken the backup since
		return (failure != null
				&& credibleFiles(this.clock.get()).anyMatch((file) -> file.takenAt().isAfter(failure.time()))) ? null
						: failure;
	}

	public Path directory() {
		return this.directory.path();
	}

	public Duration interval() {
		return this.interval;
	}

	public int retain() {
		return this.retain;
	}

	/**
	 * The replica that is backed up.
	 */
	interface Source {

		GroupStatus status();

		/**
		 * Take a backup that includes every acknowledged command.
		 * @param onProgress is called regularly while the state is encoded and written
		 */
		BackupHeader take(Runnable onProgress, Backups.Target target) throws IOException;

	}

	/**
	 * A failure of the schedule.
	 *
	 * @param time when it happened
	 * @param message what failed, and why
	 */
	public record Failure(Instant time, String message) {
	}

}
