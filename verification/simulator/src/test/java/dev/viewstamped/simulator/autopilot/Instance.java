package dev.viewstamped.simulator.autopilot;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.client.Joiner;
import dev.viewstamped.internal.protocol.discovery.Decision;
import dev.viewstamped.internal.protocol.discovery.Discoverer;
import dev.viewstamped.internal.protocol.discovery.GroupSummary;
import dev.viewstamped.internal.protocol.discovery.ProbeResult;
import dev.viewstamped.internal.protocol.discovery.Round;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.port.AutopilotReport.Drain;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.simulator.SimulatedTime;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.autopilot.FleetOptions.SECOND;
import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * One process of the application. Like the runtime, it discovers its group, joins it,
 * runs one incarnation after the other, and drains before it exits.
 */
final class Instance {

	private static final long TICK_NANOS = SECOND / 29;

	private final Fleet fleet;

	private final int host;

	private final ReplicaOptions settings;

	private final SimulatedTime.Clock clock;

	private final Discoverer discoverer;

	private @Nullable HostedReplica replica;

	private @Nullable Joining joining;

	/** The member whose directory is on the volume, or -1. */
	private int storedMember = -1;

	private long stoppingNanos = -1;

	private long nextRoundNanos;

	private boolean up = true;

	Instance(Fleet fleet, int host, ReplicaOptions settings, SimulatedTime.Clock clock) {
		this.fleet = fleet;
		this.host = host;
		this.settings = settings;
		this.clock = clock;
		this.discoverer = new Discoverer(fleet.options().members(), fleet.options().members(), Join.NO_PROCESS);
		fleet.events().after(fleet.random().nextLong(TICK_NANOS), this::tick);
	}

	/**
	 * Take over the volume of an earlier process at this address.
	 */
	void mountVolumeOf(Instance earlier) {
		this.storedMember = earlier.storedMember;
		PersistentState stored = stored();
		if (stored != null && stored.configuration().contains(this.storedMember)) {
			run(this.settings.among(stored.configuration(), this.storedMember, this.fleet.randomId(), false));
		}
	}

	private @Nullable PersistentState stored() {
		return (this.storedMember >= 0) ? this.fleet.directory(this.storedMember).stored() : null;
	}

	private void tick() {
		if (!this.up) {
			return;
		}
		if (this.joining != null) {
			this.joining.joiner.tick();
			this.joining.checkJoined();
		}
		if (this.replica != null) {
			this.replica.client().tick();
			relocate(this.replica.replica().relocation());
		}
		if (this.fleet.nowNanos() >= this.nextRoundNanos) {
			discover();
		}
		if (isStopping()) {
			drain();
		}
		this.fleet.events().after(TICK_NANOS, this::tick);
	}

	private void relocate(@Nullable GroupLocation location) {
		if (location != null) {
			leave();
			location.membership()
				.configuration()
				.members()
				.stream()
				.filter((member) -> member.address().equals(address()))
				.findFirst()
				.ifPresentOrElse((member) -> runIn(location, member.memberId(), this.fleet.randomId()),
						this.discoverer::onLeft);
		}
	}

	private void discover() {
		ReplicaReport report = reportIfAny();
		boolean hasState = report != null && GroupSummary.of(report) != null;
		this.nextRoundNanos = this.fleet.nowNanos() + (hasState ? 2 * SECOND : SECOND / 2);
		List<String> answer = this.fleet.lookUp();
		Map<String, ProbeResult> results = new HashMap<>();
		for (String target : this.discoverer.targets(answer, report)) {
			Instance other = this.fleet.reach(this, target);
			if (other != null && hasState) {
				other.discoverer.onProbedBy(address());
			}
			results.put(target, (other != null) ? other.discoverer.answer(target, other.reportIfAny())
					: new ProbeResult.Unknown("no answer"));
		}
		Decision decision = this.discoverer.decide(new Round(answer, null, address(), results), report,
				!this.fleet.isFormed(), this.clock.monotonicNanos());
		check(!(decision instanceof Decision.Yield), "S12-ONE-GROUP", "%s decides %s", this, decision);
		if (decision != null) {
			leave();
		}
		if (decision instanceof Decision.Join join) {
			this.joining = new Joining(join.seeds());
		}
		else if (decision instanceof Decision.Form form) {
			form(form);
		}
	}

	void form(Decision.Form form) {
		run(this.settings.among(form.founders(), form.memberId(), this.fleet.randomId(), true));
	}

	private void runIn(GroupLocation location, int memberId, UUID processId) {
		PersistentState stored = (this.storedMember == memberId) ? stored() : null;
		if (this.fleet.options().durable() && (stored == null || !stored.isOfIncarnationIn(location, memberId))) {
			this.fleet.directory(memberId).clear();
		}
		run(this.settings.inGroup(location, memberId, processId));
	}

	private void run(ReplicaOptions options) {
		this.joining = null;
		this.storedMember = this.fleet.options().durable() ? options.memberId() : -1;
		this.replica = new HostedReplica(this.fleet, this, options, this.clock);
		this.replica.start(TICK_NANOS);
		if (isStopping()) {
			announceStop();
		}
	}

	/**
	 * Give up the current incarnation and its state.
	 */
	private void leave() {
		if (this.replica != null) {
			this.fleet.checker().discardsState(this);
			this.storedMember = -1;
		}
		end();
	}

	private void end() {
		if (this.replica != null) {
			this.replica.end();
		}
		this.replica = null;
		this.joining = null;
	}

	/**
	 * Start a graceful shutdown.
	 */
	void stop() {
		this.fleet.log().note(this + " is stopping");
		this.stoppingNanos = this.fleet.nowNanos();
		if (this.replica != null) {
			announceStop();
		}
	}

	private void announceStop() {
		this.fleet.checker().stops(memberId());
		replica().input(Replica::stopping);
	}

	private void drain() {
		Drain drain = (this.replica != null) ? Objects.requireNonNull(report().membership().autopilot()).drain()
				: Drain.RETIRED;
		boolean done = drain == Drain.ALL_STOPPING
				|| (drain == Drain.RETIRED && (this.replica == null || this.replica.client().pending() == 0));
		if (done || this.fleet.nowNanos() - this.stoppingNanos > FleetOptions.DRAIN_TIMEOUT_NANOS) {
			this.fleet.checker().exits(this, drain);
			kill();
		}
	}

	void kill() {
		this.fleet.log().note(this + " ends");
		this.up = false;
		end();
		this.fleet.ended(this);
	}

	void receive(int fromHost, ClientMessage message) {
		if (this.joining != null && this.joining.addresses.contains(Fleet.address(fromHost))) {
			this.joining.joiner.onMessage(this.joining.addresses.indexOf(Fleet.address(fromHost)), message);
			this.joining.checkJoined();
		}
	}

	boolean isUp() {
		return this.up;
	}

	boolean isStopping() {
		return this.stoppingNanos >= 0;
	}

	boolean isReady() {
		return this.replica != null && report().available();
	}

	int host() {
		return this.host;
	}

	String address() {
		return Fleet.address(this.host);
	}

	/**
	 * Return the ID of the replica, or -1 if the process runs none.
	 */
	int memberId() {
		return (this.replica != null) ? this.replica.memberId() : -1;
	}

	HostedReplica replica() {
		return Objects.requireNonNull(this.replica, "The process runs no replica");
	}

	ReplicaReport report() {
		return replica().replica().report();
	}

	private @Nullable ReplicaReport reportIfAny() {
		return (this.replica != null) ? report() : null;
	}

	@Nullable Condition condition() {
		return (this.joining != null) ? this.joining.joiner.waitingFor()
				: (this.replica != null) ? report().condition() : Condition.Discovering.STARTED;
	}

	@Override
	public String toString() {
		return "member " + memberId() + " at host " + this.host;
	}

	/**
	 * An attempt to join, with its connections.
	 */
	private final class Joining implements ClientNetwork {

		private final Fleet fleet = Instance.this.fleet;

		private final UUID processId = this.fleet.randomId();

		private final Joiner joiner = new Joiner(this, Instance.this.clock, this.fleet.random().split(), address(),
				this.processId);

		private final List<String> addresses;

		Joining(List<String> seeds) {
			this.addresses = new ArrayList<>(seeds);
		}

		void checkJoined() {
			Joiner.Joined joined = this.joiner.joined();
			if (joined != null) {
				runIn(joined.location(), joined.memberId(), this.processId);
			}
		}

		@Override
		public void updateTargets(List<Member> members) {
			members.stream()
				.map(Member::address)
				.filter((it) -> !this.addresses.contains(it))
				.forEach(this.addresses::add);
		}

		@Override
		public int targets() {
			return this.addresses.size();
		}

		@Override
		public boolean isConnected(int target) {
			return at(target) != null;
		}

		@Override
		public int memberId(int target) {
			return Objects.requireNonNull(at(target)).memberId();
		}

		@Override
		public boolean send(int target, ClientMessage message) {
			Instance other = Objects.requireNonNull(at(target));
			this.fleet.send(Instance.this, other, message, () -> {
				if (other.replica != null) {
					other.replica.input((it) -> it.onClientMessage(1 + host(), message));
				}
			});
			return true;
		}

		private @Nullable Instance at(int target) {
			return this.fleet.reach(Instance.this, this.addresses.get(target));
		}

	}

}
