package dev.viewstamped.internal.feature.maintenance;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.VrException;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.handler.execution.ServiceStateMachine;
import dev.viewstamped.internal.map.EntryCheck;
import dev.viewstamped.internal.map.KeyWatch;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.map.TypedMap;
import dev.viewstamped.internal.protocol.model.StateCheck;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.thread.Worker;
import dev.viewstamped.internal.thread.GroupThreads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Compares the state with this release once the local replica has caught up, and logs
 * refused and undeclared maps, waiting migrations, and the results of an
 * {@link EntryCheck}. It tells the group whether this release can read the state.
 */
public final class ReleaseCheck implements GroupExtension {

	private static final Log logger = NonBlockingLog.of(ReleaseCheck.class);

	private static final String UNCHECKED = "The entries have not been checked yet";

	private static final long RETRY_MILLIS = 100;

	private static final int REPEAT_SECONDS = 60;

	private final ServiceStateMachine service;

	private final ReplicatedMaps maps;

	private final IndexCheck indexes;

	private final VrOperations operations;

	private final GroupMonitor monitor;

	private final Supplier<@Nullable ReplicaReport> replica;

	private final ReleaseHold hold;

	private final Worker worker;

	private final Worker follower;

	private final Set<String> loggedMaps = new HashSet<>();

	/** An unreadable entry of each map, which the next sample could miss. */
	private final Map<String, byte[]> unreadableKeys = new HashMap<>();

	private volatile List<String> warnings = List.of();

	/** What keeps this instance unready while the {@link ReleaseHold} applies. */
	private volatile @Nullable String obstacle = UNCHECKED;

	/** The end of the log as this replica became the primary, if it is. */
	private volatile long inheritedOpNumber = Long.MAX_VALUE;

	private List<String> loggedWaits = List.of();

	private boolean hasSkippedMaps;

	/** Whether the next check must not rely on a sample. */
	private boolean checksAll;

	private @Nullable String loggedRefusal;

	private StateCheck entriesResult = StateCheck.PENDING;

	private final Consumer<StateCheck> announcer;

	private final Semaphore changed = new Semaphore(0);

	private final Semaphore entriesChanged = new Semaphore(0);

	public ReleaseCheck(ServiceStateMachine service, VrOperations operations, GroupMonitor monitor,
			Supplier<@Nullable ReplicaReport> replica, Consumer<StateCheck> announcer, GroupThreads threads) {
		this.replica = replica;
		this.hold = new ReleaseHold(replica);
		this.service = service;
		this.maps = service.maps();
		this.indexes = new IndexCheck(this.maps, operations);
		this.operations = operations;
		this.monitor = monitor;
		this.worker = new Worker(threads, "release-check");
		this.follower = new Worker(threads, "index-check");
		this.announcer = announcer;
		announce();
		this.maps.keyWatch().onChange(() -> {
			announce();
			this.changed.release();
		});
	}

	private synchronized void announce() {
		this.announcer.accept((this.maps.keyWatch().problem() != null) ? StateCheck.REFUSED : this.entriesResult);
	}

	@Override
	public void register(List<CandidateBean> beans) {
		this.indexes.doubtAll();
		this.service.changes().onReplaced(this::checkAgain);
		this.service.changes().watch(MapStatus.MAP, (key) -> {
			String name = new String(key, StandardCharsets.UTF_8);
			if (!MapStatus.in(this.service::appliedTree, name).hasUnfinishedJob()
					&& this.indexes.forget(this.maps.find(name))) {
				this.changed.release();
			}
		});
		this.indexes.watch(this.service.changes(),
				() -> this.service.changes().appliedNumber() >= this.inheritedOpNumber
						&& this.monitor.status().isPrimary(),
				this.entriesChanged::release);
		// The previous primary may have indexed entries with another function
		this.monitor.addListener((_) -> {
			ReplicaReport report = this.replica.get();
			if (report == null || !this.monitor.status().isPrimary()) {
				this.inheritedOpNumber = Long.MAX_VALUE;
			}
			else if (this.inheritedOpNumber == Long.MAX_VALUE) {
				this.inheritedOpNumber = report.opNumber();
				checkAgain();
			}
		});
	}

	private void checkAgain() {
		this.indexes.doubtAll();
		this.changed.release();
	}

	@Override
	public void start() {
		this.worker.startResuming(this::run);
		if (this.maps.all().stream().anyMatch(IndexCheck::hasIndexes)) {
			this.follower.startResuming(this::followEntries);
		}
	}

	@Override
	public void stop() {
		this.worker.stop();
		this.follower.stop();
	}

	/** Return what the latest sample of the entries has shown. */
	public List<String> entryWarnings() {
		return this.warnings;
	}

	/**
	 * Return why this instance must not become ready. A rollout that cannot read the
	 * entries stops at its first instance, and no request precedes the check of the
	 * indexes.
	 */
	public @Nullable String obstacle() {
		if (UNCHECKED.equals(this.obstacle) && this.monitor.status().available()
				&& this.maps.all().stream().anyMatch(IndexCheck::hasIndexes)) {
			return UNCHECKED;
		}
		return this.hold.applies() ? this.obstacle : null;
	}

	private void run() throws InterruptedException {
		whenAvailable(this::reportInventory);
		while (true) {
			this.changed.drainPermits();
			whenAvailable(this::checkKeys);
			whenAvailable(this::checkEntries);
			awaitNextCheck();
			whenAvailable(() -> reportWaits(readInventory()));
		}
	}

	private void awaitNextCheck() throws InterruptedException {
		// A migration may end, and the application may correct the entries
		long seconds = (this.hasSkippedMaps || !this.warnings.isEmpty()) ? REPEAT_SECONDS : Long.MAX_VALUE;
		while (!this.checksAll && seconds-- > 0 && !this.changed.tryAcquire(1, TimeUnit.SECONDS)) {
			this.checksAll = this.unreadableKeys.isEmpty() && this.hold.isContradicted();
		}
	}

	private void followEntries() throws InterruptedException {
		while (true) {
			this.entriesChanged.acquire();
			// Collect a batch, which shares one read
			Thread.sleep(RETRY_MILLIS);
			this.entriesChanged.drainPermits();
			whenAvailable(() -> {
				if (this.indexes.checkChanged()) {
					this.changed.release();
				}
			});
		}
	}

	/**
	 * Scan the keys that need it, and log a refusal. The states that the replica has
	 * passed through while it caught up are not reported.
	 */
	private void checkKeys() {
		KeyWatch keys = this.maps.keyWatch();
		while (keys.problem() != null && keys.refusal() == null) {
			Consumer<StateView> scans = keys.dueScans();
			this.operations.read(ReadOptions.stale(), () -> {
				scans.accept(this.maps.handlers().forReading(MapStatus.MAP));
				return null;
			});
		}
		String refusal = keys.refusal();
		if (refusal != null && !refusal.equals(this.loggedRefusal)) {
			logger.error(refusal);
		}
		this.loggedRefusal = refusal;
	}

	private void whenAvailable(Runnable read) throws InterruptedException {
		while (!this.monitor.status().available() || !tryRead(read)) {
			Thread.sleep(RETRY_MILLIS);
		}
	}

	private void checkEntries() {
		List<EntryCheck<?>> checks = this.maps.all()
			.stream()
			.filter((map) -> !map.isRefused())
			.<EntryCheck<?>>map(this::check)
			.toList();
		this.hasSkippedMaps = checks.stream().anyMatch(EntryCheck::awaitsMigration);
		this.checksAll = false;
		this.obstacle = checks.stream().flatMap(EntryCheck::failures).findFirst().orElse(null);
		for (EntryCheck<?> check : checks) {
			this.unreadableKeys.compute(check.mapName(), (_, _) -> check.unreadableKey());
			if (check.warnings().findAny().isPresent() && this.loggedMaps.add(check.mapName())) {
				warningsOf(check).forEach(logger::warn);
			}
		}
		this.warnings = checks.stream().flatMap(ReleaseCheck::warningsOf).toList();
		synchronized (this) {
			this.entriesResult = checks.stream()
				.map(EntryCheck::result)
				.max(Comparator.naturalOrder())
				.orElse(StateCheck.PASSED);
			announce();
		}
	}

	private EntryCheck<?> check(TypedMap<?, ?> map) {
		EntryCheck<?> all = this.indexes.runIfDue(map, this.monitor.status().isPrimary());
		return (all != null) ? all : this.operations.read(ReadOptions.stale(), () -> {
			StateView state = this.maps.handlers().forReading(MapStatus.MAP);
			return this.checksAll ? EntryCheck.ofAll(map, state)
					: EntryCheck.ofSample(map, state, this.unreadableKeys.get(map.name()));
		});
	}

	private static Stream<String> warningsOf(EntryCheck<?> check) {
		return Stream.concat(check.warnings(), Stream.ofNullable((check.result() == StateCheck.UNREADABLE)
				? "Because of these entries, a starting instance stays unready beside a primary that reads them, unless its release is older. The group does not prefer this release as its primary, and does not raise the application level by itself"
				: null));
	}

	private Inventory readInventory() {
		// Read the local state instead of sending a query, which a replica that runs
		// another release might answer
		return this.operations.read(ReadOptions.linearizable(),
				() -> Inventory.of(this.maps.handlers().forReading(MapStatus.MAP), this.maps));
	}

	private void reportInventory() {
		Inventory inventory = readInventory();
		inventory.missingMigrations().forEach(logger::error);
		inventory.forgottenMigrations().forEach(logger::warn);
		inventory.undeclaredMaps()
			.forEach((map) -> logger
				.warn(("This release does not declare the replicated map %s. If you have renamed it, give it "
						+ "its old name again, because the new name starts empty. It is kept, and counts "
						+ "towards the state quota. If no release needs it any more, drop it with DELETE /actuator/vr/maps/%s")
					.formatted(map, map.name())));
		reportWaits(inventory);
	}

	/** Log each wait that has changed, as it does when the soak begins or advances. */
	private void reportWaits(Inventory inventory) {
		List<String> waits = inventory.declaredMigrations()
			.filter((migration) -> migration.state() == Inventory.MigrationState.WAITING)
			.map((migration) -> "The migration '%s' of '%s' waits for %s".formatted(migration.name(), migration.map(),
					migration.explainWait(this.replica.get())))
			.toList();
		waits.stream().filter((wait) -> !this.loggedWaits.contains(wait)).forEach(logger::info);
		this.loggedWaits = waits;
	}

	private static boolean tryRead(Runnable read) {
		try {
			read.run();
			return true;
		}
		catch (VrException ex) {
			logger.debug("The state cannot be read at the moment", ex);
			return false;
		}
	}

}
