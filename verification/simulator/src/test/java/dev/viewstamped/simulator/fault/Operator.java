package dev.viewstamped.simulator.fault;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.simulator.check.GroupEpochs;
import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.network.ClientConnections.ClientEndpoint;
import dev.viewstamped.simulator.process.Cluster;
import dev.viewstamped.simulator.process.SimulatedReplica;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * A simulated operator who starts new machines, requests reconfigurations and leadership
 * transfers, and shuts down retired replicas.
 */
public final class Operator implements ClientEndpoint {

	private static final int MAX_JOINING = 4;

	private static final int MAX_MEMBERS = 7;

	private static final int MIN_MEMBERS = 3;

	private final Cluster cluster;

	private final SplittableRandom random;

	private final int node;

	private final UUID client;

	private boolean active;

	private int machines;

	private long lastNumber;

	private @Nullable OperatorRequest pending;

	private @Nullable OperatorReply lastReply;

	private int attempts;

	/** Whether the pending request is retried after a conflict with another change. */
	private boolean insisting;

	private long accepted;

	public Operator(Cluster cluster, SplittableRandom random) {
		this.cluster = cluster;
		this.random = random;
		this.node = cluster.nextNode();
		this.client = new UUID(random.nextLong(), random.nextLong());
	}

	/**
	 * Start performing random operations on the group.
	 * @param intervalNanos the mean interval between operations
	 */
	public void start(long intervalNanos) {
		this.active = true;
		repeat(intervalNanos);
	}

	/**
	 * Stop sending requests. Requests that were already sent may still take effect.
	 */
	public void stop() {
		this.active = false;
		this.pending = null;
	}

	private void repeat(long intervalNanos) {
		// StrictMath gives the same result on every JDK and processor
		long delay = (long) (-StrictMath.log(1 - this.random.nextDouble()) * intervalNanos);
		this.cluster.events().after(delay, () -> {
			if (this.active) {
				act();
				repeat(intervalNanos);
			}
		});
	}

	private void act() {
		switch (this.random.nextInt(10)) {
			case 0, 1, 2 -> addMachines();
			case 3 -> transferLeadership();
			case 4 -> shutDownRetired();
			case 5 -> sendInvalidRequest();
			default -> change();
		}
	}

	private void addMachines() {
		long joining = this.cluster.newcomers().size()
				+ this.cluster.present().stream().filter(this::isStandby).count();
		for (int i = this.random.nextInt(1, 4); i > 0 && joining < MAX_JOINING; i--) {
			joining++;
			this.cluster.join(this.cluster.witnesses().withAnyKind(newAddress()));
		}
	}

	/**
	 * Return an unused address: either a new one or that of a replica that was shut down.
	 */
	public String newAddress() {
		List<String> free = new ArrayList<>();
		for (SimulatedReplica replica : this.cluster.replicas()) {
			String address = replica.address();
			boolean used = this.cluster.isJoining(address)
					|| this.cluster.present().stream().anyMatch((other) -> other.address().equals(address));
			if (!used && !free.contains(address)) {
				free.add(address);
			}
		}
		if (!free.isEmpty() && this.random.nextInt(3) == 0) {
			return free.get(this.random.nextInt(free.size()));
		}
		return "machine" + ++this.machines + ":8080";
	}

	/** Return whether any member reports the replica as a standby. */
	public boolean isStandby(SimulatedReplica replica) {
		return replica.isUp() && this.cluster.members()
			.stream()
			.anyMatch((member) -> member.isUp() && member.cachedReport()
				.membership()
				.standbys()
				.stream()
				.anyMatch((standby) -> standby.memberId() == replica.memberId()));
	}

	private void transferLeadership() {
		if (this.random.nextBoolean()) {
			SimulatedReplica primary = this.cluster.primary();
			if (primary != null) {
				this.cluster.log().note("member " + primary.memberId() + " is asked to transfer the leadership");
				primary.transferLeadership();
			}
			return;
		}
		send(nextTransfer());
	}

	public void requestTransfer(SimulatedReplica recipient) {
		send(nextTransfer(), recipient);
	}

	public void requestTransfer(SimulatedReplica recipient, SimulatedReplica successor) {
		send(nextTransfer(String.valueOf(successor.memberId())), recipient);
	}

	private OperatorRequest nextTransfer(String... successor) {
		return new OperatorRequest(this.client, ++this.lastNumber, OperatorCommand.TRANSFER_LEADERSHIP, 0,
				List.of(successor));
	}

	private void shutDownRetired() {
		for (SimulatedReplica replica : this.cluster.present()) {
			if (replica.isUp() && replica.cachedReport().status() == Status.RETIRED && this.random.nextBoolean()) {
				replica.decommission();
			}
		}
	}

	private void sendInvalidRequest() {
		List<String> members = new ArrayList<>(addresses(this.cluster.members()));
		long epoch = this.cluster.epochs().latest();
		switch (this.random.nextInt(4)) {
			case 0 -> members.subList(Math.min(2, members.size()), members.size()).clear();
			case 1 -> members.add(members.get(0));
			case 2 -> members.add("nobody:8080");
			default -> epoch += this.random.nextBoolean() ? 1 : -1;
		}
		if (this.cluster.options().changesQuorums() && this.random.nextInt(4) == 0) {
			send(new OperatorRequest(this.client, ++this.lastNumber, OperatorCommand.RECONFIGURE,
					this.cluster.epochs().latest(), List.of(), 1));
		}
		send(new OperatorRequest(this.client, ++this.lastNumber, OperatorCommand.RECONFIGURE, Math.max(0, epoch),
				members));
	}

	private void change() {
		if (this.pending != null && this.random.nextInt(4) > 0) {
			return;
		}
		List<String> target = target();
		boolean changesQuorums = this.cluster.options().changesQuorums();
		// In a group of three, every quorum is a majority
		int minMembers = (changesQuorums && this.random.nextInt(8) > 0) ? MIN_MEMBERS + 1 : MIN_MEMBERS;
		if (target.size() >= minMembers && target.size() <= MAX_MEMBERS
				&& !new TreeSet<>(target).equals(new TreeSet<>(addresses(this.cluster.members())))) {
			request(target, (changesQuorums && this.random.nextInt(4) == 0) ? QuorumChanges.anyLimit(this.random)
					: OperatorRequest.INHERIT, null);
		}
	}

	/**
	 * Request another limit of the replication quorum for the same members, retrying
	 * until there is a reply.
	 * @param limit the limit, or 0 for none
	 * @param first the replica to try first, or {@code null} for any
	 */
	public void requestLimit(int limit, @Nullable SimulatedReplica first) {
		request(List.of(), limit, first);
	}

	/**
	 * Return whether the latest reconfiguration request is still being retried.
	 */
	boolean isWaiting() {
		return this.pending != null;
	}

	/**
	 * Request a reconfiguration, retrying until there is a reply.
	 * @param addresses the addresses of the new members
	 */
	public void requestReconfiguration(List<String> addresses) {
		requestReconfiguration(addresses, null);
	}

	/**
	 * Request a reconfiguration from the given replica, retrying with random replicas
	 * until there is a reply.
	 * @param addresses the addresses of the new members
	 * @param first the replica to try first, or {@code null} for any
	 */
	public void requestReconfiguration(List<String> addresses, @Nullable SimulatedReplica first) {
		request(addresses, OperatorRequest.INHERIT, first);
	}

	/**
	 * Request a reconfiguration, and also retry while an earlier one is in progress. That
	 * one may still fail, for example because a new member was down.
	 */
	public void insistOnReconfiguration(List<String> addresses) {
		requestReconfiguration(addresses);
		this.insisting = true;
	}

	private void request(List<String> named, int requestedLimit, @Nullable SimulatedReplica first) {
		long epoch = this.cluster.epochs().latest();
		List<String> addresses = named.isEmpty() ? addresses(this.cluster.members()) : named;
		int limit = (requestedLimit != OperatorRequest.INHERIT) ? requestedLimit : this.cluster.quorums().limit();
		if (epoch < 0 || !this.cluster.groups().isSafe(addresses, limit)) {
			return;
		}
		this.cluster.groups().request(epoch, addresses, limit);
		OperatorRequest request = new OperatorRequest(this.client, ++this.lastNumber, OperatorCommand.RECONFIGURE,
				epoch, named, requestedLimit);
		this.cluster.log()
			.note("the operator asks for " + addresses + ((limit != 0) ? " with limit " + limit : "") + " after epoch "
					+ epoch);
		this.pending = request;
		this.lastReply = null;
		this.attempts = 0;
		this.insisting = false;
		tryPending(request, first);
	}

	private List<String> target() {
		List<SimulatedReplica> members = new ArrayList<>(this.cluster.members());
		List<SimulatedReplica> others = new ArrayList<>(this.cluster.present()
			.stream()
			.filter(this::isStandby)
			.filter((one) -> !members.contains(one))
			.toList());
		shuffle(members);
		shuffle(others);
		List<SimulatedReplica> result = new ArrayList<>(members);
		switch (this.random.nextInt(7)) {
			case 0, 1 -> result.addAll(others.subList(0, Math.min(others.size(), this.random.nextInt(1, 4))));
			case 2 -> result = members.subList(0, Math.max(1, members.size() - this.random.nextInt(1, 3)));
			case 3 -> {
				result.remove(0);
				result.addAll(others.subList(0, Math.min(1, others.size())));
			}
			case 4 -> result = others;
			case 5 -> {
				result.removeIf((member) -> !member.isUp() || member.memberState().isDown());
				result.addAll(others.subList(0, Math.min(others.size(), this.random.nextInt(3))));
			}
			default -> {
				result.addAll(others);
				shuffle(result);
				result = result.subList(0, Math.min(result.size(), this.random.nextInt(MIN_MEMBERS, MAX_MEMBERS)));
			}
		}
		return addresses(this.cluster.witnesses().adjust(result));
	}

	private void shuffle(List<SimulatedReplica> replicas) {
		for (int i = replicas.size() - 1; i > 0; i--) {
			int other = this.random.nextInt(i + 1);
			replicas.set(i, replicas.set(other, replicas.get(i)));
		}
	}

	private static List<String> addresses(List<SimulatedReplica> replicas) {
		return replicas.stream().map(SimulatedReplica::address).toList();
	}

	private void tryPending(OperatorRequest request, @Nullable SimulatedReplica recipient) {
		if (this.pending != request) {
			return;
		}
		if (++this.attempts > 40 || this.cluster.epochs().latest() > request.expectedEpoch() + 1) {
			this.pending = null;
			return;
		}
		if (recipient != null) {
			send(request, recipient);
		}
		else {
			send(request);
		}
		this.cluster.events()
			.after(this.cluster.options().viewChangeTimeoutNanos() / 2, () -> tryPending(request, null));
	}

	private void send(OperatorRequest request) {
		List<SimulatedReplica> up = this.cluster.present()
			.stream()
			.filter((replica) -> replica.isUp() && !replica.isPaused())
			.toList();
		if (!up.isEmpty()) {
			send(request, up.get(this.random.nextInt(up.size())));
		}
	}

	private void send(OperatorRequest request, SimulatedReplica replica) {
		long origin = this.cluster.connections().open(this, replica);
		this.cluster.connections().send(origin, request);
	}

	/**
	 * Return the reply to the latest request.
	 * @return the reply, or {@code null} if none has arrived yet
	 */
	public @Nullable OperatorReply lastReply() {
		return this.lastReply;
	}

	/**
	 * Return the number of reconfigurations that were accepted.
	 */
	long accepted() {
		return this.accepted;
	}

	@Override
	public int node() {
		return this.node;
	}

	@Override
	public void onMessage(SimulatedReplica replica, ClientMessage message) {
		if (!(message instanceof OperatorReply reply) || !reply.client().equals(this.client)) {
			return;
		}
		OperatorRequest request = this.pending;
		if (request == null || reply.number() != request.number()) {
			return;
		}
		if (reply.outcome() == Outcome.NO_PRIMARY) {
			return;
		}
		this.cluster.log().note("the operator receives " + reply.outcome() + ": " + reply.message());
		if (this.insisting && reply.outcome() == Outcome.CONFLICT
				&& this.cluster.epochs().latest() == request.expectedEpoch()) {
			return;
		}
		this.lastReply = reply;
		this.cluster.progress()
			.count(Progress.Kind.SECOND_WITNESS_REFUSED, reply.message().contains("one witness") ? 1 : 0);
		this.pending = null;
		if (reply.outcome() == Outcome.ACCEPTED) {
			this.accepted++;
			checkAccepted(request, reply);
		}
	}

	private void checkAccepted(OperatorRequest request, OperatorReply reply) {
		GroupEpochs epochs = this.cluster.epochs();
		long epoch = request.expectedEpoch() + 1;
		Configuration members = epochs.configuration(epoch);
		Long start = epochs.start(epoch);
		Configuration before = epochs.configuration(request.expectedEpoch());
		check(members != null && before != null && start != null && start == reply.opNumber()
				&& addresses(members)
					.equals(request.members().isEmpty() ? addresses(before) : new TreeSet<>(request.members()))
				&& members.replicationQuorumMax() == ((request.replicationQuorumMax() != OperatorRequest.INHERIT)
						? request.replicationQuorumMax() : before.replicationQuorumMax()),
				"S12-ACCEPTED", "%s was accepted as %s, but the epochs are %s", request, reply, epochs);
	}

	private static Set<String> addresses(Configuration configuration) {
		return new TreeSet<>(configuration.members().stream().map((member) -> member.address()).toList());
	}

}
