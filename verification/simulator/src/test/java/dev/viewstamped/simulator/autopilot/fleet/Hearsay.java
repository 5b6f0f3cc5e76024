package dev.viewstamped.simulator.autopilot.fleet;

import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.discovery.Round;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.StartEpoch;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.ReplicaInternals;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * What the network has told one process about the other replicas. The {@link ServiceRule}
 * needs it, because a process can only wait for those that it has heard of.
 */
public final class Hearsay {

	/** The addresses of the replicas that the latest answers have named. */
	private Set<String> named = Set.of();

	/** The addresses in a later epoch that has been announced to the process. */
	private Set<String> announced = Set.of();

	/** The addresses at which the latest process has said that it is stopping. */
	private final Set<String> stopping = new HashSet<>();

	private boolean hasHadState;

	public void onMessage(Instance from, PeerMessage message) {
		if (message instanceof Ping ping) {
			onAnswer(from.address(), ping.lifecycle().isStopping());
		}
		else if (message instanceof StartEpoch start) {
			this.announced = addresses(start.membership());
		}
	}

	/**
	 * A request to join comes from a new process, whatever the one before has announced.
	 */
	public void onMessage(Instance from, ClientMessage message) {
		if (message instanceof Join) {
			onAnswer(from.address(), false);
		}
	}

	void onAnswer(String address, boolean isStopping) {
		if (isStopping) {
			this.stopping.add(address);
		}
		else {
			this.stopping.remove(address);
		}
	}

	void onRound(Round round) {
		Set<String> addresses = round.groups()
			.values()
			.stream()
			.flatMap((group) -> group.replicas().stream())
			.map(Member::address)
			.collect(Collectors.toSet());
		this.named = addresses.isEmpty() ? this.named : addresses;
	}

	/**
	 * Record that the process gives up a replica with state.
	 */
	void onLeaving(HostedReplica replica) {
		this.hasHadState = true;
		this.named = listedBy(replica);
	}

	boolean hasHadState() {
		return this.hasHadState;
	}

	/**
	 * Return the addresses of the replicas that the process knows of, and that have not
	 * told it of their stop.
	 * @param replica its replica, if that has state
	 */
	Set<String> expected(@Nullable HostedReplica replica) {
		Set<String> expected = new TreeSet<>((replica != null) ? listedBy(replica) : this.named);
		if (replica != null && replica.inside().status() == Status.TRANSITIONING) {
			expected.addAll(this.announced);
			// The replica may have entered the later epoch, but its log ends in its own
			Membership last = replica.inside().lastMembership();
			last.configuration().members().forEach((member) -> expected.add(member.address()));
			last.standbys().stream().filter((it) -> !it.leaving()).forEach((it) -> expected.add(it.address()));
		}
		expected.removeAll(this.stopping);
		return expected;
	}

	/**
	 * Return the addresses in a replica's membership, and in the changes that it has yet
	 * to apply.
	 */
	private static Set<String> listedBy(HostedReplica replica) {
		ReplicaInternals.OfReplica inside = replica.inside();
		Membership membership = inside.membership();
		Set<String> addresses = addresses(membership);
		ReplicaReport report = replica.replica().report();
		report.configuration().members().forEach((member) -> addresses.add(member.address()));
		for (long op = report.appliedNumber() + 1; op <= inside.opNumber(); op++) {
			membership = LogApplier.membershipAfter(membership, inside.entry(op));
			addresses.addAll(addresses(membership));
		}
		return addresses;
	}

	private static Set<String> addresses(Membership membership) {
		return Stream
			.concat(membership.configuration().members().stream().map(Member::address),
					membership.standbys().stream().map(Standby::address))
			.collect(Collectors.toCollection(TreeSet::new));
	}

}
