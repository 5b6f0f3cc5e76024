package dev.viewstamped.internal.feature.maintenance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.handler.execution.LocalOperations;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.Scope;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.protocol.state.Snapshot;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A service replica with a {@link JobRunner}. Tests pass commands and queries as lambdas,
 * decide when batches run, and deploy other releases on the same state.
 */
final class MaintainedService {

	private final Lambdas lambdas = new Lambdas();

	private ServiceReplica replica = new ServiceReplica((state) -> this.lambdas);

	private LocalOperations operations = new LocalOperations(this.replica);

	private JobRunner runner = new JobRunner(this.operations, () -> 0);

	/** The time to which the clock was last advanced. */
	private long advancedNanos;

	/** The time that each entry of a batch appears to take. */
	long nanosPerEntry;

	/** The clock that measures batches. */
	final AtomicLong nanoTime = new AtomicLong();

	/**
	 * Replace the replica with one that has the same state and runs the given release.
	 * @param release declares the maps
	 * @param handlers the release's beans with handlers
	 * @return what the release returned
	 */
	<T> T deploy(Function<ReplicatedState, T> release, Object... handlers) {
		AtomicReference<T> declared = new AtomicReference<>();

		Snapshot state = this.replica.service().snapshot();
		long timeNanos = nowNanos();
		this.replica = ServiceReplica.withBeans((created) -> {
			declared.set(release.apply(created.maps()));
			MaintenanceCommands commands = new MaintenanceCommands(created.maps(), TimeUnit.SECONDS.toNanos(1),
					() -> this.nanoTime.addAndGet(this.nanosPerEntry));
			List<Object> beans = new ArrayList<>(List.of(this.lambdas, commands,
					new DropCommands(created.maps(), commands), new MapQueries(created.maps()),
					new CorrectionCommands(created.maps()), created.timers().operations()));
			beans.addAll(List.of(handlers));
			return beans;
		});
		this.replica.service().restore(0, state);
		this.operations = new LocalOperations(this.replica);
		this.runner = new JobRunner(this.operations, this::nowNanos);
		this.operations.advance(Duration.ofNanos(timeNanos));
		command(() -> {
		});
		return Objects.requireNonNull(declared.get());
	}

	ServiceReplica replica() {
		return this.replica;
	}

	LocalOperations operations() {
		return this.operations;
	}

	private long nowNanos() {
		return Math.max(view().timeNanos(), this.advancedNanos);
	}

	/**
	 * Advance the clock without making a log entry.
	 */
	void advance(Duration time) {
		this.operations.advance(time);
		this.advancedNanos = nowNanos() + time.toNanos();
	}

	void command(Runnable command) {
		this.lambdas.next = (context) -> command.run();
		this.operations.execute(new Run());
	}

	/**
	 * Run a command that declares partitions.
	 */
	void command(List<String> partitions, Runnable command) {
		this.lambdas.next = (context) -> command.run();
		this.operations.execute(new RunIn(partitions));
	}

	/**
	 * Schedule a timer that is due at once.
	 */
	void schedule(Command<?> command) {
		this.lambdas.next = (context) -> context.schedule(context.time(), command);
		this.operations.execute(new Run());
	}

	/**
	 * Run a query that may read the given parts of the state.
	 */
	<T> T query(Scope scope, Supplier<T> query) {
		StateView view = view();
		view.restrictTo(scope);
		return this.replica.maps().handlers().read(view, query::get);
	}

	<T> T query(Supplier<T> query) {
		return this.replica.maps().handlers().read(view(), query::get);
	}

	StateView view() {
		return this.replica.service().view();
	}

	List<PendingJob> jobs() {
		return PendingJob.in(view(), this.replica.maps());
	}

	/**
	 * Run one batch of each job that is due.
	 * @return whether there was any
	 */
	boolean runBatch() {
		return this.runner.runDue(jobs());
	}

	/**
	 * Run batches until no job is due.
	 * @return the number of rounds
	 */
	int settle() {
		int rounds = 0;
		while (runBatch()) {
			assertThat(++rounds).isLessThan(10_000);
		}
		return rounds;
	}

	MapStatus status(String map) {
		return MapStatus.decode(view().tree(MapStatus.MAP).get(MapStatus.keyOf(map)));
	}

	List<String> storedMaps() {
		return this.replica.service().snapshot().mapNames();
	}

	record Run() implements Command<Void> {
	}

	record RunIn(@PartitionKey List<String> partitions) implements Command<Void> {
	}

	static final class Lambdas {

		private transient Consumer<CommandContext> next = (context) -> {
		};

		@ReplicatedCommand
		void run(Run command, CommandContext context) {
			this.next.accept(context);
		}

		@ReplicatedCommand
		void run(RunIn command, CommandContext context) {
			this.next.accept(context);
		}

	}

}
