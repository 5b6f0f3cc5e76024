package dev.viewstamped.simulator.autopilot.fleet;

import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.node.NodeDiscovery;
import dev.viewstamped.internal.protocol.discovery.Action;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.storage.StorageException;
import dev.viewstamped.simulator.EventLog;
import dev.viewstamped.simulator.EventQueue;
import dev.viewstamped.simulator.SimulatedTime;
import dev.viewstamped.simulator.SimulationFailure;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.network.Packet;
import dev.viewstamped.simulator.network.PacketCounts;
import dev.viewstamped.simulator.network.PacketOptions;
import dev.viewstamped.simulator.network.PacketSimulator;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.fleet.FleetOptions.SECOND;
import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * The instances of an application with their network and DNS name, and the steps of which
 * random runs and stories consist.
 * <p>
 * No instance may report a loss before a process has ended (S33). After the faults, the
 * group has its size and lists exactly the running instances. With only starts and stops,
 * no call fails or takes more than 0.5 s, and no drain times out (L13).
 */
public final class Fleet {

	public static final int HOSTS = 24;

	/** The date on which every run starts. None lasts a day. */
	public static final LocalDate TODAY = LocalDate
		.ofInstant(Instant.EPOCH.plusNanos(new SimulatedTime().wallClockNanos()), ZoneOffset.UTC);

	private static final long STEP_NANOS = SECOND / 10;

	private static final int LIVENESS_SECONDS = 90;

	private final FleetOptions options;

	private final Template template;

	private final SplittableRandom random;

	private final SimulatedTime time = new SimulatedTime();

	private final EventQueue events = new EventQueue(this.time);

	private final EventLog log;

	private final PacketSimulator packets;

	private final Callers callers = new Callers(this);

	private final Map<UUID, GroupChecker> groups = new LinkedHashMap<>();

	/** The situations that the run has reached. */
	private final Set<String> seen = new TreeSet<>();

	private final Set<String> excused = new HashSet<>();

	/** The running instances, oldest first. */
	private List<Instance> instances = List.of();

	/** Those instances, and the ones of other installations. */
	private List<Instance> everyone = List.of();

	private List<String> addresses = List.of();

	private Zones zones = Zones.UNKNOWN;

	private final Set<Member> endedWithoutGroup = new HashSet<>();

	private final Endpoints endpoints = new Endpoints(this);

	private final Dns dns = new Dns(this);

	private final ContinuityChecker continuity = new ContinuityChecker(this);

	private final Volumes volumes = new Volumes(this);

	private final KeptWrites keptWrites = new KeptWrites(this);

	private final CopyChecker copies = new CopyChecker(this);

	private final Map<String, ApiServer> apiServers = new HashMap<>();

	private double callsPerSecond;

	private int lastNumber;

	private int lastHost = -1;

	private long minProbeNanos;

	private long maxProbeNanos = SECOND / 100;

	private boolean partitioned;

	private int exits;

	private int timedOutDrains;

	private @Nullable GroupChecker latestGroup;

	private boolean failsToBuild;

	public Fleet(FleetOptions options, boolean printing) {
		this.options = options;
		this.template = new Template(options);
		this.random = new SplittableRandom(options.seed() ^ 0xF1EE7);
		spreadOver(Zones.UNKNOWN);
		this.log = new EventLog(this.time, printing);
		this.packets = new PacketSimulator(PacketOptions.reliable(), this.events, this.random.split(), this.log);
	}

	/**
	 * Let any instances form a group, and run a script. If that fails, add the preceding
	 * events to the failure.
	 */
	public void run(int count, Consumer<Fleet> steps) {
		run(this.options.durable() ? "Volume" : "Autopilot", count, steps);
	}

	/**
	 * Run a script.
	 * @param kind the start of the name of the test class that repeats the run
	 */
	public void run(String kind, int count, Consumer<Fleet> steps) {
		try {

			call();
			checkConditions();
			IntStream.range(0, count).forEach((index) -> start());
			if (count > 0 && count < this.template.fullCount()) {
				found(this.instances);
			}
			if (count > 0) {
				until("the group is formed", this::isSettled);
			}
			try {
				steps.accept(this);
			}
			catch (CopyChecker.Takeover ex) {
				note("COPY_TOOK_OVER");
				excuse("everything after the takeover by a copy");
			}
			if (this.options.durable()) {
				this.keptWrites.checkAll();
			}
		}
		catch (AssertionError | RuntimeException ex) {
			throw new SimulationFailure(this.options.seed(), "-Psimulate -Dtest=" + kind + "SimulatorTests",
					this.options, this.log, this.time, ex);
		}
	}

	/**
	 * Start an instance at the next free address.
	 */
	public Instance start() {
		return startAt(nextHost());
	}

	/**
	 * List the next free address in DNS before its process starts, so that it refuses
	 * connections.
	 * @return its host
	 */
	public int createPod() {
		int host = nextHost();
		this.endpoints.refuseAt(host);
		this.dns.pin(host);
		return host;
	}

	public ApiServer apiServer(String installation) {
		return this.apiServers.computeIfAbsent(installation, (name) -> new ApiServer(this, name));
	}

	public int nextHost() {
		do {
			this.lastHost = (this.lastHost + 1) % HOSTS;
		}
		while (!isFree(this.lastHost) || this.dns.isPinned(this.lastHost));
		return this.lastHost;
	}

	/**
	 * Start an instance with an empty volume.
	 */
	public Instance startAt(int host) {
		this.volumes.erase(host);
		return resumeAt(host);
	}

	/**
	 * Start an instance with the volume that an earlier one has left at the address.
	 */
	public Instance resumeAt(int host) {
		return resumeWith(host, null);
	}

	/**
	 * Start a second process of a member, outside DNS and without discovery.
	 * @param volume a copy of the member's volume, or {@code null} for an empty one
	 * @param settings gives the settings for the process's real address
	 */
	public Instance startStray(@Nullable Volume volume, Function<String, ListedSettings> settings) {
		int host = nextHost();
		this.volumes.detach(host);
		if (volume != null) {
			this.volumes.attach(volume, host);
		}
		this.template.installation = Template.LAPTOP;
		try {
			return resumeWith(host, settings.apply(address(host)));
		}
		catch (StorageException ex) {
			this.volumes.detach(host);
			throw ex;
		}
		finally {
			this.template.installation = Template.INSTALLATION;
		}
	}

	/**
	 * Start an instance with the volume at its address.
	 * @param listed its settings, or {@code null} if it uses discovery
	 * @throws StorageException if the instance refuses to start
	 */
	public Instance resumeWith(int host, @Nullable ListedSettings listed) {
		this.log.note("a process of " + this.template.installation + ", release " + this.template.release
				+ ", starts at host " + host);
		SimulatedTime.Clock clock = this.time.clock(this.random.nextLong(1L << 40), this.random.nextLong(STEP_NANOS),
				0);
		ReplicaOptions discovering = this.options.replicaOptions(this.template, this.zones.location(host), randomId());
		ReplicaOptions settings = (listed != null) ? listed.applyTo(discovering) : discovering;
		Instance instance = new Instance(this, host, clock, settings,
				new NodeDiscovery(discovering, settings.start().processId()), listed);
		this.endpoints.silence(host);
		this.everyone = Stream.concat(this.everyone.stream(), Stream.of(instance)).toList();
		updateRecords();
		try {
			instance.start(settings);
		}
		catch (StorageException ex) {
			instance.kill();
			throw ex;
		}
		return instance;
	}

	/**
	 * Start an instance of another installation with the same name and secret.
	 */
	public Instance startNeighborAt(int host) {
		this.template.installation = "shop.staging";
		Instance neighbor = startAt(host);
		this.template.installation = Template.INSTALLATION;
		return neighbor;
	}

	public Instance startReady() {
		Instance instance = start();
		until("the new instance is ready", instance::isReady);
		return instance;
	}

	/**
	 * Form a group of one, as an instance without discovery does.
	 */
	public Instance startSingle() {
		Instance instance = start();
		found(List.of(instance));
		until("it serves", instance::isReady);
		return instance;
	}

	/**
	 * Form a group of fewer instances than discovery would accept, such as scaling down
	 * leaves.
	 */
	private void found(List<Instance> founders) {
		Configuration members = new Configuration(0,
				founders.stream().map((it) -> new Member(founders.indexOf(it), it.address())).toList());
		founders.forEach(
				(it) -> it.process().command((node) -> node.follow(new Action.Form(members, founders.indexOf(it)))));
	}

	public static boolean permitsGroup(PolicySettings settings) {
		return settings.bootstrap() == PolicySettings.Bootstrap.AUTO
				|| (settings.bootstrap() == PolicySettings.Bootstrap.ON_DATE && TODAY.equals(settings.bootstrapDate()));
	}

	public void ended(Instance instance, Instance.Exit exit) {
		this.everyone = this.everyone.stream().filter((it) -> it != instance).toList();
		this.exits++;
		if (instance.pods() != null) {
			apiServer(instance.installation()).onEnded(instance, exit);
		}
		this.timedOutDrains += (exit == Instance.Exit.TIMED_OUT) ? 1 : 0;
		updateRecords();
	}

	public boolean isFree(int host) {
		return this.everyone.stream().noneMatch((instance) -> instance.host() == host);
	}

	private void updateRecords() {
		this.instances = this.everyone.stream()
			.filter((it) -> it.installation().equals(Template.INSTALLATION))
			.toList();
		this.dns.update();
	}

	public Dns dns() {
		return this.dns;
	}

	public Endpoints endpoints() {
		return this.endpoints;
	}

	public Volumes volumes() {
		return this.volumes;
	}

	public CopyChecker copies() {
		return this.copies;
	}

	KeptWrites keptWrites() {
		return this.keptWrites;
	}

	/**
	 * Let each probe take a random time within a range.
	 */
	public void slowProbes(long minNanos, long maxNanos) {
		this.minProbeNanos = minNanos;
		this.maxProbeNanos = maxNanos;
	}

	long probeNanos() {
		return this.random.nextLong(this.minProbeNanos, this.maxProbeNanos);
	}

	/**
	 * Let the building of a successor fail, or succeed again.
	 */
	public void failToBuild(boolean fails) {
		this.failsToBuild = fails;
	}

	/**
	 * Return whether the background work with this result fails. Only the building of a
	 * successor has an optional result in these runs.
	 */
	boolean fails(Object result) {
		return this.failsToBuild && result instanceof Optional;
	}

	public void use(PolicySettings settings) {
		this.log.note("the instances get " + settings);
		this.template.use(settings);
		Stream
			.of("PEERS_" + settings.peers(), "BOOTSTRAP_" + settings.bootstrap(),
					"ON_STATE_LOSS_" + settings.onStateLoss(),
					"MIN_INSTANCES_" + Objects.toString(settings.minInstances(), "UNSET"))
			.forEach(this::note);
	}

	public Template template() {
		return this.template;
	}

	/**
	 * Call this before any instance starts.
	 */
	public Fleet spreadOver(Zones known) {
		this.zones = known;
		this.addresses = IntStream.range(0, HOSTS).mapToObj(known::address).toList();
		return this;
	}

	public List<Instance> everyone() {
		return this.everyone;
	}

	boolean hasHadExits() {
		return this.exits > 0;
	}

	/**
	 * Return the replicas that have ended before they knew of a group, which may yet list
	 * them.
	 */
	Set<Member> endedWithoutGroup() {
		return this.endedWithoutGroup;
	}

	/**
	 * Make calls at random instances that are ready, even while they drain.
	 */
	public void load(double perSecond) {
		this.callsPerSecond = perSecond;
	}

	/** Make no calls for a while, so that the group becomes idle. */
	public void pauseLoad(double seconds) {
		double perSecond = this.callsPerSecond;
		load(0);
		later(seconds);
		load(perSecond);
	}

	private void call() {
		if (this.callsPerSecond > 0 && !this.instances.isEmpty()) {
			Instance at = any();
			if (at.isReady() && this.random.nextBoolean()) {
				this.callers.write(at);
			}
			else if (at.isReady()) {
				this.callers.read(at, this.random.nextBoolean() ? Consistency.LINEARIZABLE : Consistency.LEASE);
			}
		}
		this.events.after((this.callsPerSecond > 0) ? this.random.nextLong((long) (2 * SECOND / this.callsPerSecond))
				: STEP_NANOS, this::call);
	}

	/**
	 * Check that nobody reports a loss before any process has ended, unless an incomplete
	 * lookup requires that report.
	 */
	private void checkConditions() {
		if (this.exits == 0) {
			for (Instance instance : this.instances) {
				Condition condition = instance.condition();
				boolean mustReportLoss = condition instanceof Condition.Discovering it
						&& it.reason() == Condition.Discovering.Reason.REFUSED && instance.prober().mustAssumeLoss();
				check(condition == null || condition.code() != Code.STATE_LOST || mustReportLoss, "S33-FALSE-LOSS",
						"%s reports %s", instance, condition);
			}
			this.events.after(STEP_NANOS, this::checkConditions);
		}
	}

	void send(Instance from, Instance to, Message message, Runnable delivery) {
		this.packets.send(new Packet(from.host(), to.host(), message, PacketCounts.isRepeatable(message),
				(arrived) -> delivery.run()));
	}

	public @Nullable Instance withId(int memberId) {
		return this.instances.stream().filter((it) -> it.memberId() == memberId).findFirst().orElse(null);
	}

	public Instance member(int memberId) {
		return Objects.requireNonNull(withId(memberId), "No instance has that ID");
	}

	public Instance any() {
		return this.instances.get(this.random.nextInt(this.instances.size()));
	}

	public void isolate(Instance... some) {
		isolate(PacketSimulator.Direction.BOTH, some);
	}

	public void isolate(PacketSimulator.Direction direction, Instance... some) {
		List<Integer> hosts = Stream.of(some).map(Instance::host).toList();
		this.log.note("hosts " + hosts + " are cut off, " + direction);
		this.partitioned = true;
		this.packets.partition(hosts,
				IntStream.range(0, HOSTS).boxed().filter((host) -> !hosts.contains(host)).toList(), direction);
	}

	public void heal() {
		this.log.note("the network heals");
		this.partitioned = false;
		this.packets.heal();
	}

	boolean isPartitioned() {
		return this.partitioned;
	}

	/**
	 * Return whether the network is partitioned, or a member is missing.
	 */
	boolean hasFaults() {
		return this.partitioned || this.instances.stream().anyMatch(Instance::isPaused)
				|| this.groups.values()
					.stream()
					.anyMatch((group) -> this.instances.stream().anyMatch((it) -> it.group() == group)
							&& group.isMissingAMember());
	}

	/**
	 * Check that the callers have barely noticed the starts and stops so far.
	 */
	public void checkSeamless() {
		check(this.callers.failures() == 0 && this.callers.longestNanos() <= SECOND / 2 && this.timedOutDrains == 0,
				"L13-LIVENESS-SEAMLESS", "%d calls failed, one took %d ms, and %d drains timed out",
				this.callers.failures(), this.callers.longestNanos() / 1_000_000, this.timedOutDrains);
	}

	/**
	 * Return whether the group has its size, lists exactly the running instances, and all
	 * of them are ready. Silent members may remain only as long as there is no standby.
	 */
	public boolean isSettled() {
		Membership membership = (this.groups.isEmpty()) ? null : checker().membership();
		if (membership == null || membership.checkedEpoch() < membership.epoch() || !checker().canServe()) {
			return false;
		}
		long voters = this.instances.stream()
			.filter((it) -> membership.configuration().contains(it.memberId()))
			.count();
		return voters == Math.min(this.template.members, this.instances.size())
				&& membership.standbys().size() == this.instances.size() - voters
				&& this.instances.stream()
					.allMatch((it) -> !it.isStopping() && it.group() == checker()
							&& membership.incarnation(it.memberId()) >= 0
							&& it.replica().inside().epoch() == membership.epoch() && it.isReady()
							&& isConnectedToAll(it) && !it.replica().inside().isAtEndOfEpoch());
	}

	private boolean isConnectedToAll(Instance instance) {
		return this.instances.stream().allMatch((other) -> other == instance || other.transport().sendsTo(instance));
	}

	/**
	 * Wait until the group has settled, and every instance has served a command and a
	 * read.
	 */
	public void settle() {
		until("the group has its size", this::isSettled);
		load(0);
		awaitCalls();
		int failures = this.callers.failures();
		this.instances.forEach(this.callers::write);
		awaitCalls();
		this.instances.forEach((instance) -> this.callers.read(instance, Consistency.LINEARIZABLE));
		awaitCalls();
		check(this.callers.failures() == failures, "L13-LIVENESS-SIZE", "a call has failed in a settled group");
	}

	public void awaitCalls() {
		until("all calls have ended", () -> this.callers.history().pending() == 0);
	}

	/**
	 * Wait for a condition.
	 * @return the seconds that it took
	 */
	public double until(String goal, BooleanSupplier condition) {
		long startNanos = nowNanos();
		while (!condition.getAsBoolean()) {
			if (nowNanos() - startNanos > LIVENESS_SECONDS * SECOND) {
				throw new InvariantViolation("L13-LIVENESS-SIZE",
						"not in time: " + goal + "; voters " + (this.groups.isEmpty() ? List.of() : checker().voters())
								+ "; " + this.instances.stream().map((it) -> it + " " + it.condition()).toList());
			}
			later((double) STEP_NANOS / SECOND);
		}
		return (double) (nowNanos() - startNanos) / SECOND;
	}

	public void later(double seconds) {
		long limitNanos = nowNanos() + (long) (seconds * SECOND);
		boolean more = true;
		while (more) {
			more = this.events.runNext(limitNanos);
		}
	}

	public Instance resumeAt(int host, Volume volume) {
		this.volumes.attach(volume, host);
		return resumeAt(host);
	}

	/**
	 * Restart an instance at its address with another volume.
	 * @param volume the volume, or {@code null} for a new one. The old one is kept
	 */
	public Instance remount(Instance instance, @Nullable Volume volume) {
		if (instance.isUp() && !instance.isStopping()) {
			instance.stop();
		}
		until("it has exited", () -> !instance.isUp());
		this.volumes.detach(instance.host());
		return (volume != null) ? resumeAt(instance.host(), volume) : resumeAt(instance.host());
	}

	/** Start an instance with a volume at the next free address. */
	public Instance resume(Volume volume) {
		return resumeAt(nextHost(), volume);
	}

	public GroupChecker group(UUID groupId) {
		return this.groups.computeIfAbsent(groupId, (it) -> new GroupChecker(this, groupId));
	}

	public Collection<GroupChecker> groups() {
		return this.groups.values();
	}

	/**
	 * Return all IDs that a group has assigned.
	 */
	public List<Integer> usedIds() {
		return IntStream
			.range(0,
					this.groups.values()
						.stream()
						.map(GroupChecker::membership)
						.filter(Objects::nonNull)
						.mapToInt(Membership::nextMemberId)
						.reduce(this.options.members(), Math::max))
			.boxed()
			.toList();
	}

	/** Print that this run has needed an excuse, so that each can be traced to a seed. */
	void excuse(String check) {
		if (this.excused.add(check)) {
			System.out.printf("Seed %d in %s mode is excused from %s%n", this.options.seed(),
					this.options.durable() ? "durable" : "memory", check);
		}
	}

	public void note(String situation) {
		this.seen.add(situation);
	}

	public Set<String> seen() {
		return this.seen;
	}

	public String address(int host) {
		return this.addresses.get(host);
	}

	int hostOf(String address) {
		return this.addresses.indexOf(address);
	}

	public List<Instance> instances() {
		return this.instances;
	}

	int nextNumber() {
		return ++this.lastNumber;
	}

	UUID randomId() {
		return new UUID(this.random.nextLong(), this.random.nextLong());
	}

	public long nowNanos() {
		return this.events.nowNanos();
	}

	long wallClockNanos() {
		return this.time.wallClockNanos();
	}

	public FleetOptions options() {
		return this.options;
	}

	public SplittableRandom random() {
		return this.random;
	}

	EventQueue events() {
		return this.events;
	}

	public EventLog log() {
		return this.log;
	}

	public PacketSimulator packets() {
		return this.packets;
	}

	public Callers callers() {
		return this.callers;
	}

	public ContinuityChecker continuity() {
		return this.continuity;
	}

	/**
	 * Return the checker of the latest group in which an instance serves, or has last
	 * served.
	 */
	public GroupChecker checker() {
		for (GroupChecker group : this.groups.values()) {
			if (this.latestGroup == null || this.instances.stream()
				.anyMatch((it) -> it.group() == group && it.replica().inside().status() == Status.NORMAL)) {
				this.latestGroup = group;
			}
		}
		return Objects.requireNonNull(this.latestGroup, "No group has formed");
	}

}
