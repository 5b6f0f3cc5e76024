package dev.viewstamped.internal.feature.lock;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandResult;
import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.layout.StandardLayout;
import dev.viewstamped.internal.feature.lock.LockCommands.ListLeases;
import dev.viewstamped.internal.handler.execution.ChangeFeed;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.SampleBackups;
import dev.viewstamped.internal.protocol.replica.SettableTime;
import dev.viewstamped.internal.protocol.state.BackupFile;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.spi.LongPoll;
import org.jspecify.annotations.Nullable;

/**
 * A single-threaded simulation of processes that use locks and whose clocks run at
 * different rates.
 */
final class LockWorld {

	static final Duration LEASE = Duration.ofSeconds(10);

	private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	static final ListLeases ALL_LEASES = new ListLeases(LockRequestId.ofSession(new UUID(0, 0)), 10);

	private final ServiceReplica group = new ServiceReplica(this::table);

	private final List<Process> processes = new ArrayList<>();

	private @Nullable LockTable table;

	long opNumber;

	private LockTable table(ReplicatedState state) {
		LockTable created = new LockTable(state, LEASE);
		this.table = created;
		return created;
	}

	synchronized <R> R run(Command<R> command) {
		return Objects.requireNonNull(this.group.run(++this.opNumber, command));
	}

	synchronized <R> R query(Query<R> query) {
		return Objects.requireNonNull(this.group.query(query));
	}

	synchronized BackupFile backUp() {
		return SampleBackups.of(this.group.service().snapshot(), this.opNumber, 0, Versions.FIRST);
	}

	synchronized Snapshot snapshot() {
		return this.group.service().snapshot();
	}

	/**
	 * Replace the group with the successor that a survivor with the given state founds.
	 */
	synchronized void recover(Snapshot surviving) {
		this.group.service()
			.restore(++this.opNumber, surviving.withOnlyEntry(StateLayout.RECOVERY, new byte[0],
					Long.toString(this.opNumber).getBytes(StandardCharsets.US_ASCII)));
	}

	/**
	 * Replace the group with one that is restored from a backup. The processes live on.
	 */
	synchronized void restore(BackupFile backup) {
		Checkpoint founding = SampleBackups.restore(backup, StandardLayout.DEFAULT, 0);
		this.opNumber = founding.opNumber();
		this.group.service().restore(founding.opNumber(), founding.snapshot());
	}

	/**
	 * Set the time that commands see back to where it began.
	 */
	synchronized void resetTime() {
		this.group.clockOffsetNanos = -this.opNumber * 1000;
	}

	/**
	 * Advance the simulated time.
	 */
	void pass(Duration time) {
		for (long nanos = 0; nanos < time.toNanos(); nanos += STEP_NANOS) {
			this.processes.forEach(Process::step);
		}
	}

	/**
	 * A simulated process, with or without a replica.
	 */
	final class Process implements VrOperations {

		final SettableTime time = new SettableTime();

		private final double rate;

		private final PriorityQueue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::dueNanos));

		final LocalLockRequests requests;

		final LeasedLocks locks;

		final LeaseWatch watch;

		boolean primary;

		/**
		 * The measured rate of this process's clock, relative to the slowest member's.
		 */
		double clockLead = 1;

		boolean cutOff;

		/**
		 * The action to run on each read from the local replica once it has stopped
		 * following the group, or {@code null} while it still follows.
		 */
		@Nullable Runnable onStaleRead;

		/** Whether non-blocking calls stay pending, as they do without a quorum. */
		boolean unresponsive;

		private final List<CompletableFuture<?>> pending = new ArrayList<>();

		/**
		 * The action to run after the group has executed a command but before it replies.
		 */
		@Nullable Consumer<Command<?>> beforeReply;

		/** The number of long polls in flight. */
		int polls;

		/** Collects the group's responses while they are being delayed. */
		@Nullable List<Runnable> delayedResponses;

		/** Collects commands while they are being delayed on their way to the group. */
		@Nullable List<Command<?>> delayedCommands;

		/**
		 * Start a process with a replica.
		 * @param rate the rate at which its clocks run
		 */
		Process(double rate) {
			this(rate, true);
		}

		/**
		 * Start a process.
		 * @param rate the rate at which its clocks run
		 * @param replica whether it has a replica that notifies it of changes
		 */
		Process(double rate, boolean replica) {
			this(rate, replica ? LockWorld.this.group.service().changes() : null);
		}

		/**
		 * Start a process.
		 * @param rate the rate at which its clocks run
		 * @param feed the change feed of its replica, or {@code null} if it has none
		 */
		Process(double rate, @Nullable ChangeFeed feed) {
			this.rate = rate;
			LockTable shared = Objects.requireNonNull(LockWorld.this.table);
			int number = LockWorld.this.processes.size() + 1;
			this.requests = new LocalLockRequests(this, LEASE, () -> "process", this.time,
					() -> new UUID(number, LockWorld.this.opNumber), new Background(this),
					(task) -> new Thread(task).start());
			if (feed != null) {
				this.requests.listen(feed, shared);
			}
			this.locks = new LeasedLocks(this.requests, this, () -> false, this.time);
			this.watch = new LeaseWatch(this, () -> this.primary, this.time, () -> this.clockLead,
					new Background(this));
			this.watch.listen(LockWorld.this.group.service().changes(), shared);
			LockWorld.this.processes.add(this);
		}

		private void step() {
			this.time.nanos += (long) (STEP_NANOS * this.rate);
			for (Task task = this.tasks.peek(); task != null
					&& task.dueNanos() <= this.time.nanos; task = this.tasks.peek()) {
				this.tasks.remove(task);
				task.action().run();
			}
		}

		@Override
		public <R extends @Nullable Object> CommandResult<R> executeForResult(Command<R> command) {
			checkConnection();
			if (this.delayedCommands != null) {
				this.delayedCommands.add(command);
				throw new CommandOutcomeUnknownException("No answer");
			}
			R result = run(command);
			if (this.beforeReply != null) {
				this.beforeReply.accept(command);
			}
			return new CommandResult<>(result, new Viewstamp(0, 0, LockWorld.this.opNumber), "");
		}

		@Override
		public <R extends @Nullable Object> CompletableFuture<CommandResult<R>> submit(Command<R> command) {
			return submit(command, LEASE);
		}

		@Override
		public <R extends @Nullable Object> CompletableFuture<CommandResult<R>> submit(Command<R> command,
				Duration timeout) {
			if (this.unresponsive) {
				CompletableFuture<CommandResult<R>> call = new CompletableFuture<>();
				this.pending.add(call);
				return call;
			}
			try {
				return response(executeForResult(command));
			}
			catch (VrException ex) {
				return CompletableFuture.failedFuture(ex);
			}
		}

		@Override
		public <R extends @Nullable Object> QueryResult<R> queryForResult(Query<R> query, ReadOptions options) {
			checkConnection();
			if (this.onStaleRead != null && options.consistency() == Consistency.STALE) {
				R old = LockWorld.this.query(query);
				this.onStaleRead.run();
				return new QueryResult<>(old, 0, "");
			}
			return new QueryResult<>(LockWorld.this.query(query), LockWorld.this.opNumber, "");
		}

		@Override
		public <R extends @Nullable Object> Stream<R> queryAllInPages(Query<R> query) {
			throw new UnsupportedOperationException("Locks only send commands and queries");
		}

		@Override
		public <R extends @Nullable Object> List<R> queryAll(Query<R> query) {
			throw new UnsupportedOperationException("Locks only send commands and queries");
		}

		@Override
		public <T extends @Nullable Object> QueryResult<T> readForResult(ReadOptions options, Supplier<T> read) {
			throw new UnsupportedOperationException("Locks only send commands and queries");
		}

		@Override
		public <R extends @Nullable Object> CompletableFuture<QueryResult<R>> submitQuery(Query<R> query,
				ReadOptions options) {
			try {
				if (query instanceof LongPoll<R> poll) {
					CompletableFuture<QueryResult<R>> response = new CompletableFuture<>();
					this.polls++;
					response.whenComplete((found, failure) -> this.polls--);
					poll(poll, options, this.time.nanos + TimeUnit.MILLISECONDS.toNanos(poll.waitMillis()), response);
					return response;
				}
				return response(queryForResult(query, options));
			}
			catch (ReplicaUnavailableException ex) {
				return CompletableFuture.failedFuture(ex);
			}
		}

		private <R> void poll(LongPoll<R> poll, ReadOptions options, long endNanos,
				CompletableFuture<QueryResult<R>> response) {
			if (this.cutOff) {
				response.completeExceptionally(new ReplicaUnavailableException("Cut off"));
				return;
			}
			QueryResult<R> found = queryForResult(poll, options);
			if (poll.isReady(found.value()) || this.time.nanos >= endNanos) {
				response(found).thenAccept(response::complete);
			}
			else {
				this.tasks.add(new Task(this.time.nanos + STEP_NANOS, () -> poll(poll, options, endNanos, response)));
			}
		}

		private <T> CompletableFuture<T> response(T result) {
			CompletableFuture<T> response = new CompletableFuture<>();
			if (this.delayedResponses != null) {
				this.delayedResponses.add(() -> response.complete(result));
			}
			else {
				response.complete(result);
			}
			return response;
		}

		/**
		 * Return whether no tasks are scheduled.
		 */
		boolean isIdle() {
			return this.tasks.isEmpty();
		}

		/**
		 * Deliver the delayed responses.
		 */
		void deliverResponses() {
			List<Runnable> responses = Objects.requireNonNull(this.delayedResponses);
			this.delayedResponses = null;
			responses.forEach(Runnable::run);
		}

		/**
		 * Time out the pending calls and resume responding to new ones.
		 */
		void endOutage() {
			this.unresponsive = false;
			this.pending.forEach((call) -> call.completeExceptionally(new ReplicaUnavailableException("Timed out")));
			this.pending.clear();
		}

		private void checkConnection() {
			if (this.cutOff) {
				throw new ReplicaUnavailableException("Cut off");
			}
		}

	}

	private record Task(long dueNanos, Runnable action) {

	}

	/**
	 * An executor that schedules tasks on the simulated clock of a process.
	 */
	private static final class Background extends ScheduledThreadPoolExecutor {

		private final Process process;

		Background(Process process) {
			super(0);
			this.process = process;
		}

		@Override
		public void execute(Runnable action) {
			this.process.tasks.add(new Task(this.process.time.nanos, action));
		}

		@Override
		public @Nullable ScheduledFuture<?> schedule(Runnable action, long delay, TimeUnit unit) {
			this.process.tasks.add(new Task(this.process.time.nanos + unit.toNanos(delay), action));
			return null;
		}

	}

}
