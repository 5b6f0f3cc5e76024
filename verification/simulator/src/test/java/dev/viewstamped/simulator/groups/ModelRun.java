package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.UniqueIndexViolationException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.MapStatus.MigrationStatus;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.replica.port.CapturedState;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.shard.model.GroupDirectory;
import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.groups.DepotModel.Area;
import dev.viewstamped.simulator.groups.DepotModel.Delivery;
import dev.viewstamped.simulator.groups.DepotModel.Parcel;
import dev.viewstamped.simulator.groups.DepotModel.Place;
import dev.viewstamped.simulator.groups.DepotModel.Shelf;
import dev.viewstamped.simulator.groups.DepotModel.View;
import dev.viewstamped.simulator.network.PacketOptions;
import org.jspecify.annotations.Nullable;

/**
 * One random sequence of steps, determined by a seed, on a {@link Depot} and on its
 * {@link DepotModel}. After each step, all that callers can read must be the same in
 * both. The steps are sequential, but batches of migrations, index builds and moves of
 * slots go on between and during them. Every third seed has only one group.
 */
public final class ModelRun {

	static final String NAME = "S21-MODEL";

	private static final int STEPS = 70;

	private static final long MILLI = 1_000_000;

	private static final int LAST_RELEASE = DepotReleases.ALL.size() - 1;

	/** Two partitions of each group. */
	private static final List<String> PARTITIONS = Stream.of(0, 1)
		.flatMap((group) -> GroupsStory.keysOf(group, 2).stream())
		.toList();

	private static final List<Area> AREAS = Stream
		.concat(PARTITIONS.stream().flatMap(Area::of), Stream.of(Area.ARCHIVE))
		.toList();

	private final Deployment deployment;

	private final GroupsOperator operator;

	private final SplittableRandom random;

	private final boolean grows;

	private final List<String> steps = new ArrayList<>();

	private final List<Backup> backups = new ArrayList<>();

	/** How often the clock of each group has been stepped. */
	private final int[] ticks = new int[2];

	private DepotModel model = new DepotModel((partition) -> this.ticks[committed().ownerOf(partition).number()]);

	ModelRun(long seed, boolean printing) {
		this.deployment = new Deployment(new GroupsOptions(seed, List.of(1, 1), PARTITIONS, true, 200 * MILLI,
				PacketOptions.reliable(), 0, 0, 0, 16, 100, true, false, 0), printing);
		this.operator = new GroupsOperator(this.deployment);
		this.random = this.deployment.splitRandom();
		this.grows = seed % 3 != 0;
	}

	/**
	 * Perform runs with consecutive seeds until one fails.
	 * @param firstSeed the first seed
	 * @param seeds the maximum number of runs
	 * @return the first failure, or {@code null} if there is none
	 */
	public static @Nullable Throwable firstFailure(long firstSeed, long seeds) {
		for (long seed = firstSeed; seed < firstSeed + seeds; seed++) {
			try {
				new ModelRun(seed, false).run();
			}
			catch (SimulationFailure ex) {
				return ex;
			}
		}
		return null;
	}

	/**
	 * Perform the run, which ends with the last release, because only that shows each old
	 * form.
	 * @return a hash of all events
	 * @throws SimulationFailure if a check fails
	 */
	long run() {
		this.deployment.checked("ModelTests", () -> "Steps:\n" + String.join("\n", this.steps), () -> {
			deploy(group(0), this.random.nextBoolean() ? 0 : 2);
			if (this.grows && this.random.nextInt(4) != 0) {
				resize();
			}
			IntStream.range(0, AREAS.size()).forEach((count) -> change(newPut()));
			IntStream.range(0, STEPS).forEach((count) -> step());

			while (oldestRelease() < LAST_RELEASE) {
				awaitMigrations();
				upgrade();
			}
			while (!this.model.deliveries().isEmpty()) {
				advanceClocks();
			}
			compareSizes();
		});
		return this.deployment.log().hash();
	}

	private void step() {
		switch (this.random.nextInt(36)) {
			case 0, 1, 2 -> advanceClocks();
			case 3, 4, 5 -> upgrade();
			case 6 -> awaitMigrations();
			case 7 -> restart();
			case 8 -> resize();
			case 9 -> backUp();
			case 10 -> restore();
			case 11 -> compareSizes();
			case 12, 13 -> schedule();
			case 14 -> change(new DepotChange.Remove(anyPlace()));
			case 15, 16 -> change(new DepotChange.Cancel(anyPlace()));
			case 17, 18 -> change(new DepotChange.Collect(pick(AREAS), pick(AREAS)));
			case 19, 20, 21, 22 -> change(new DepotChange.Swap(anyPlace(), anyPlace()));
			case 23, 24, 25, 26, 27, 28, 29, 30 ->
				change(new DepotChange.Move(anyPlace(), anyPlace(), this.random.nextBoolean()));
			default -> change(newPut());
		}
	}

	private DepotChange newPut() {
		return new DepotChange.Put(Stream.generate(this::anyPlace).limit(this.random.nextInt(1, 4)).toList(),
				newParcel(), (this.random.nextInt(3) == 0) ? this.random.nextInt(1, 4) : null);
	}

	private Parcel newParcel() {
		return new Parcel(this.random.nextInt(DepotModel.CODES), this.random.nextInt(3) == 0, this.random.nextInt(100),
				100 * this.steps.size());
	}

	private Place anyPlace() {
		return new Place(pick(AREAS), this.random.nextInt(DepotModel.NUMBERS));
	}

	private <T> T pick(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

	private void change(DepotChange change) {
		note(change.toString());
		List<String> declared = partitionsOf(change.areas());
		Command<Void> command = change.areas().contains(Area.ARCHIVE)
				? new Depot.ChangeWithArchive(declared.isEmpty() ? List.of(pick(PARTITIONS)) : declared, change)
				: new Depot.Change(declared, change);
		boolean accepted = true;
		try {
			call(() -> operations().submit(command));
		}
		catch (CommandFailedException ex) {
			if (!(ex.getCause() instanceof UniqueIndexViolationException)) {
				throw ex;
			}
			accepted = false;
		}
		InvariantViolation.check(this.model.apply(change) == accepted, NAME,
				accepted ? "a unique index has accepted a duplicate"
						: "a unique index has refused a value that no other entry has");
		compare(change.areas());
	}

	/**
	 * The clocks differ only while no slot moves, because the model could not tell which
	 * of them a call has used.
	 */
	private void advanceClocks() {
		boolean differ = group(1).isStarted() && this.operator.isIdle() && this.random.nextInt(4) != 0;
		if (differ && releaseOf(group(0)) == releaseOf(group(1))) {
			until("the moves to group 1", this::isBalanced);
		}
		if (differ && isBalanced()) {
			int group = this.random.nextInt(2);
			setClock(group, this.ticks[group] + 1);
		}
		else {
			alignClocks(1);
		}
		passTime();
	}

	private boolean isBalanced() {
		return PARTITIONS.stream().filter((partition) -> committed().ownerOf(partition).number() == 1).count() == 2;
	}

	private void alignClocks(int further) {
		int tick = Math.max(this.ticks[0], this.ticks[1]) + further;
		setClock(0, tick);
		setClock(1, tick);
	}

	private void setClock(int group, int tick) {
		note("the clock of group %d is at tick %d".formatted(group, tick));
		group(group).members()
			.forEach((member) -> member.clock().jumpWallClock((tick - this.ticks[group]) * Depot.TICK.toNanos()));
		this.ticks[group] = tick;
	}

	private void passTime() {
		List<Delivery> due = this.model.passTime();
		until("the timers that are due",
				() -> running().mapToLong((group) -> committed().group(group.number()).size("vr.timers"))
					.sum() <= this.model.deliveries().size());
		due.forEach(this::checkDelivery);
		compare(AREAS);
	}

	private void schedule() {
		String partition = pick(PARTITIONS);
		Depot.ScheduleDelivery command = new Depot.ScheduleDelivery(partition,
				pick(Area.of(partition).flatMap(Area::places).toList()), newParcel(), this.random.nextInt(1, 4));
		note(command.toString());
		// Another group would compute the due time from its own clock
		until("the route to the owner", () -> {
			boolean known = this.deployment.client().topology().ownerOf(Partition.of(partition).slot()) == committed()
				.ownerOf(partition)
				.number();
			if (!known) {
				this.deployment.client().topology().refresh();
			}
			return known || this.ticks[0] == this.ticks[1];
		});
		UUID id = call(() -> operations().submit(command)).value();
		this.model.deliveries()
			.add(new Delivery(id, this.model.tickOf(command.place()) + command.ticks(), command.place(),
					command.parcel(), oldestRelease()));
		// A transaction across groups returns before the timer's group has committed it.
		// A read of the partition waits for that commit
		compare(List.of(command.place().area()));
	}

	/**
	 * A timer that can still be cancelled has been parked. That must happen if it
	 * violates an index, and may happen if a release has dropped a property since.
	 */
	private void checkDelivery(Delivery delivery) {
		boolean parked = call(
				() -> operations().submit(new Depot.CancelDelivery(delivery.place().area().partition(), delivery.id())))
			.value();
		boolean outdated = DepotReleases.PREREQUISITES.keySet()
			.stream()
			.anyMatch((release) -> delivery.release() < release
					&& running().anyMatch((group) -> releaseOf(group) >= release));
		if (!parked || !outdated) {
			boolean delivered = this.model
				.apply(new DepotChange.Put(List.of(delivery.place()), delivery.parcel(), null));
			InvariantViolation.check(delivered != parked, NAME, "%s %s parked", delivery, parked ? "is" : "is not");
		}
	}

	/**
	 * Deploy the next release in one of the groups, if the guides allow that yet.
	 */
	private void upgrade() {
		int oldest = oldestRelease();
		if (oldest < LAST_RELEASE && mayDeploy(oldest + 1)) {
			deploy(pick(running().filter((group) -> releaseOf(group) == oldest).toList()), oldest + 1);
		}
	}

	private void awaitMigrations() {
		note("the migrations are awaited");
		if (running().allMatch((group) -> releaseOf(group) == oldestRelease())) {
			this.deployment.runUntil(Settlement.NAME, Settlement.LIMIT,
					() -> mayDeploy(oldestRelease() + 1) ? null : "a migration is not complete");
		}
	}

	private int newestDeployable() {
		int release = oldestRelease();
		while (release < LAST_RELEASE && mayDeploy(release + 1)) {
			release++;
		}
		return release;
	}

	private boolean mayDeploy(int release) {
		String migration = DepotReleases.PREREQUISITES.get(release);
		return migration == null || (running().filter((group) -> releaseOf(group) < release)
			.allMatch((group) -> Stream.of(Shelf.values()).allMatch((shelf) -> {
				MigrationStatus status = MapStatus.in(committed().group(group.number()).snapshot()::map, shelf.name())
					.migrations()
					.get(migration);
				return status != null && status.completedAt() != null;
			})));
	}

	private void restart() {
		SimulatedGroup group = pick(running().toList());
		deploy(group, releaseOf(group));
	}

	private void deploy(SimulatedGroup group, int release) {
		note("group %d starts with release %d".formatted(group.number(), release));
		group.deploy(DepotReleases.ALL.get(release));
		until("a primary", () -> group.primary() != null || !group.isStarted());
		compare(AREAS);
	}

	/**
	 * Start to add or to drain the second group.
	 */
	private void resize() {
		if (!this.grows || !this.operator.isIdle() || (group(1).isStarted() && this.random.nextBoolean())) {
			return;
		}
		alignClocks(0);
		passTime();
		GroupDirectory directory = committed().group(0).directory();
		if (!group(1).isStarted()) {
			deploy(group(1), releaseOf(group(0)));
		}
		else if (directory != null && directory.groups().size() == 2) {
			note("group 1 is drained");
			this.operator.drain(group(1));
		}
	}

	private void backUp() {
		note("backup " + this.backups.size() + " is taken");
		int newest = newestDeployable();
		Runnable restore = (committed().group(0).directory() != null) ? takeCut()::restore : takeSingleBackup();
		this.backups.add(new Backup(restore, this.model.copy(),
				List.of(releaseOf(group(0)), Math.max(0, releaseOf(group(1)))), newest));
	}

	private Cut takeCut() {
		for (int attempt = 0; attempt < 100; attempt++) {
			this.deployment.client().topology().refresh();
			this.deployment.runFor(20 * MILLI);
			Cut cut = new Cut(this.deployment, this.deployment.client());
			cut.start(Duration.ofSeconds(1), false);
			until("the end of the cut", cut::hasEnded);
			if (cut.isValid()) {
				return cut;
			}
		}
		throw new InvariantViolation(Settlement.NAME, "no cut succeeds");
	}

	private Runnable takeSingleBackup() {
		until("the state of group 0",
				() -> group(0).members().get(0).replica().captureState(committed().opNumber(0)) != null);
		CapturedState state = Objects
			.requireNonNull(group(0).members().get(0).replica().captureState(committed().opNumber(0)));
		return () -> {
			group(1).discardState();
			committed().restore(List.of(new StoredGroup(0, state.snapshot().get())));
			group(0).restore(state.toBackup("group", Instant.EPOCH, StateLayout.UNDIVIDED, (length) -> {
			}));
		};
	}

	/**
	 * Restore a backup with the releases that took it, or with a newer one.
	 */
	private void restore() {
		if (this.backups.isEmpty()) {
			return;
		}
		Backup backup = pick(this.backups);
		alignClocks(0);
		if (backup.newestRelease() < LAST_RELEASE && this.random.nextInt(3) == 0) {
			restore(backup, Collections.nCopies(2, backup.newestRelease() + 1));
			checkNothingIsMisread();
		}
		restore(backup, this.random.nextBoolean() ? Collections.nCopies(2, backup.newestRelease()) : backup.releases());
		this.model = backup.model().copy();
		if (this.operator.isIdle() && committed().group(0).directory() != null) {
			this.operator.finishDrain();
		}
		passTime();
	}

	private void restore(Backup backup, List<Integer> releases) {
		note("backup %d is restored with the releases %s".formatted(this.backups.indexOf(backup), releases));
		this.deployment.groups()
			.forEach((group) -> group.setRelease(DepotReleases.ALL.get(releases.get(group.number()))));
		backup.restore().run();
		until("the restored groups", () -> running().allMatch(
				(group) -> group.primary() != null && committed().group(group.number()).size(ShardTrees.PAUSE) == 0));
		this.deployment.restartClient();
	}

	/**
	 * The release lacks a migration, so it may serve only the maps that do not need it.
	 */
	private void checkNothingIsMisread() {
		for (Query<List<View>> query : queriesOf(AREAS)) {
			try {
				for (View view : call(() -> operations().submitQuery(query, ReadOptions.linearizable())).value()) {
					InvariantViolation.check(
							view.byScan()
								.stream()
								.allMatch((parcel) -> parcel.received() != null && parcel.cents() != null),
							NAME, "a property is missing in %s", view);
				}
			}
			catch (CommandRejectedException ex) {
				InvariantViolation.check(String.valueOf(ex.getMessage()).contains("because its migration"), NAME, "%s",
						ex);
			}
		}
	}

	/**
	 * Return queries that read the partitions one by one, or in one transaction.
	 */
	private List<Query<List<View>>> queriesOf(List<Area> areas) {
		List<String> partitions = partitionsOf(areas);
		List<Query<List<View>>> queries = new ArrayList<>();
		if (partitions.size() > 1 && this.random.nextInt(4) == 0) {
			queries.add(new Depot.Inspect(partitions));
		}
		else {
			partitions.forEach((partition) -> queries.add(new Depot.Inspect(List.of(partition))));
		}
		if (areas.contains(Area.ARCHIVE)) {
			queries.add(new Depot.InspectArchive());
		}
		return queries;
	}

	private void compare(List<Area> areas) {
		for (Query<List<View>> query : queriesOf(areas)) {
			for (View view : call(() -> operations().submitQuery(query, ReadOptions.linearizable())).value()) {
				View expected = this.model.view(view.area());
				InvariantViolation.check(view.equals(expected), NAME, "%s differs%nThe depot has %s%nThe model has %s",
						view.area(), view, expected);
			}
		}
	}

	/**
	 * A size includes expired entries until they are removed.
	 */
	private void compareSizes() {
		note("the entries are counted");
		int expected = this.model.items().size();
		this.deployment.runUntil(NAME, Settlement.LIMIT, () -> {
			long size = call(() -> operations().submitQuery(new Depot.CountArchive(), ReadOptions.linearizable()))
				.value()
					+ call(() -> this.deployment.client().queryAll(new Depot.Count())).stream()
						.mapToLong(Long::longValue)
						.sum();
			InvariantViolation.check(size >= expected, NAME, "the maps have only %d of %d entries", size, expected);
			return (size == expected) ? null : "the maps have %d entries instead of %d".formatted(size, expected);
		});
	}

	/**
	 * Make a call, and repeat it while it has no effect and may be retried.
	 */
	private <T> T call(Supplier<CompletableFuture<T>> call) {
		long limitNanos = this.deployment.events().nowNanos() + Settlement.LIMIT.toNanos();
		while (true) {
			CompletableFuture<T> result = call.get();
			until("a reply", result::isDone);
			try {
				return result.join();
			}
			catch (CompletionException ex) {
				boolean retryable = ex.getCause() instanceof ReplicaUnavailableException
						|| (ex.getCause() instanceof CommandRejectedException rejection && rejection.isRetryable());
				if (!retryable || this.deployment.events().nowNanos() > limitNanos) {
					throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
				}
				this.deployment.runFor(20 * MILLI);
			}
		}
	}

	private void until(String awaited, BooleanSupplier condition) {
		long limitNanos = this.deployment.events().nowNanos() + Settlement.LIMIT.toNanos();
		while (!condition.getAsBoolean()) {
			InvariantViolation.check(this.deployment.events().nowNanos() < limitNanos, Settlement.NAME,
					"the run waits in vain for %s", awaited);
			this.deployment.runFor(MILLI);
		}
	}

	private void note(String step) {
		this.steps.add(step);
		this.deployment.log().note(step);
	}

	private static List<String> partitionsOf(List<Area> areas) {
		return areas.stream().map(Area::partition).filter(PARTITIONS::contains).distinct().toList();
	}

	private int oldestRelease() {
		return running().mapToInt(ModelRun::releaseOf).min().orElseThrow();
	}

	private static int releaseOf(SimulatedGroup group) {
		return DepotReleases.ALL.indexOf(group.release());
	}

	private Stream<SimulatedGroup> running() {
		return this.deployment.groups().stream().filter(SimulatedGroup::isStarted);
	}

	private SimulatedGroup group(int number) {
		return this.deployment.group(number);
	}

	private CommittedState committed() {
		return this.deployment.committed();
	}

	private VrOperations operations() {
		return this.deployment.client().operations();
	}

	/**
	 * A backup of all groups.
	 *
	 * @param restore replaces the groups
	 * @param model the model at the time of the backup
	 * @param releases the index of the release of each group at that time
	 * @param newestRelease the index of the newest release that can read it
	 */
	private record Backup(Runnable restore, DepotModel model, List<Integer> releases, int newestRelease) {
	}

}
