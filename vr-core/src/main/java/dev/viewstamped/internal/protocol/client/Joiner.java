package dev.viewstamped.internal.protocol.client;

import java.util.HashSet;
import java.util.Set;
import java.util.UUID;
import java.util.random.RandomGenerator;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.GroupFound;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Recovering.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Client side of joining a running group (VR Revisited §7.4 and §7.5). It discovers the
 * current members and, unless this process is one of them, asks to be admitted as a
 * standby. It finishes once the process has a member ID. Like the client, it is a
 * deterministic state machine and is not thread-safe.
 */
public final class Joiner {

	private static final long INTERVAL_NANOS = 200_000_000;

	private static final long FORGET_AFTER_NANOS = 25 * INTERVAL_NANOS;

	private final ClientNetwork network;

	private final Time time;

	private final String address;

	private final UUID processId;

	private final boolean newId;

	private final UUID client;

	/** The targets that have reported the group's location. */
	private final Set<Integer> responders = new HashSet<>();

	private @Nullable GroupLocation location;

	/** The latest standby at this address that any replica has reported. */
	private @Nullable Standby previousStandby;

	private long firstFoundNanos;

	private long foundNanos;

	private long nextRequestNanos;

	private int joinTarget = -1;

	private int joins;

	private @Nullable Joined joined;

	/**
	 * The result of joining a group.
	 *
	 * @param location the location of the group
	 * @param memberId the member ID of this process in the group
	 * @param standby {@code true} if the process is a non-voting standby, {@code false}
	 * if it is a member
	 */
	public record Joined(GroupLocation location, int memberId, boolean standby) {

	}

	/**
	 * Create a joiner that starts searching for the group.
	 * @param network the network that leads to the known members
	 * @param random the source of the client ID, which must be unique across processes
	 * @param address the address of this process, in the form that the group's members
	 * use
	 * @param processId the unique ID of the joining incarnation
	 * @param newId whether the process needs a new ID even at the address of a member
	 */
	public Joiner(ClientNetwork network, Time time, RandomGenerator random, String address, UUID processId,
			boolean newId) {
		this.network = network;
		this.time = time;
		this.address = address;
		this.processId = processId;
		this.newId = newId;
		this.client = new UUID(random.nextLong(), random.nextLong());
		this.nextRequestNanos = time.monotonicNanos();
	}

	public @Nullable Joined joined() {
		return this.joined;
	}

	public UUID processId() {
		return this.processId;
	}

	public Condition waitingFor() {
		int connected = connected();
		GroupLocation found = this.location;
		if (connected == 0 || found == null) {
			return new Condition.Recovering((connected == 0) ? Phase.CONNECTING : Phase.LOCATING, connected,
					this.network.targets());
		}
		if (found.membership().standbys().size() >= Membership.MAX_STANDBYS
				&& found.membership().standbyAt(this.address) == null
				&& member(found.membership().configuration()) == null) {
			return new Condition.GroupFull(found.membership().configuration().size(), Membership.MAX_STANDBYS);
		}
		return new Condition.Joining(this.address, found.membership().configuration());
	}

	public void onMessage(int target, ClientMessage message) {
		if (this.joined == null && message.client().equals(this.client) && message instanceof GroupFound found
				&& !found.location().groupId().equals(Header.NO_GROUP)) {
			onFound(target, found.location(), this.time.monotonicNanos());
		}
	}

	/**
	 * Send any requests that are due. Must be called every few milliseconds.
	 */
	public void tick() {
		long now = this.time.monotonicNanos();
		if (this.joined == null && now - this.nextRequestNanos >= 0) {
			this.nextRequestNanos = now + INTERVAL_NANOS;
			sendRequests(now);
		}
	}

	private void onFound(int target, GroupLocation found, long now) {
		GroupLocation known = this.location;
		if (known == null) {
			this.firstFoundNanos = now;
			this.nextRequestNanos = now;
		}
		else if (!found.groupId().equals(known.groupId())) {
			boolean successor = found.membership().ancestry().predecessors().contains(known.groupId());
			if (!successor && now - this.foundNanos < FORGET_AFTER_NANOS) {
				return;
			}
			this.responders.clear();
			this.previousStandby = null;
			this.firstFoundNanos = now;
			known = null;
		}
		this.foundNanos = now;
		this.responders.add(target);
		recordStandby(found.membership().standbyAt(this.address));
		if (known == null || found.membership().epoch() > known.membership().epoch()) {
			this.network.updateTargets(found.membership().configuration().members());
			known = found;
		}
		else if (found.membership().epoch() == known.membership().epoch()) {
			known = (found.view() >= known.view()) ? found : known;
			completeIfAdmitted(found, now);
		}
		this.location = known;
		completeIfAdmitted(known, now);
	}

	/**
	 * Remember the standby that a replica has reported at this process's address, unless
	 * a newer one is known. A lagging replica may report an outdated standby.
	 */
	private void recordStandby(@Nullable Standby standby) {
		Standby known = this.previousStandby;
		if (standby != null && (known == null || standby.memberId() > known.memberId()
				|| (standby.memberId() == known.memberId() && standby.incarnation() > known.incarnation()))) {
			this.previousStandby = standby;
		}
	}

	/**
	 * Finish if the group lists this process as a standby, or its address as a member. A
	 * match by address may be stale information from a lagging replica, so the other
	 * replicas first get time to contradict it.
	 */
	private void completeIfAdmitted(GroupLocation found, long now) {
		Membership membership = found.membership();
		Standby standby = membership.standbyOf(this.processId);
		if (this.joined == null && standby != null) {
			this.joined = new Joined(found, standby.memberId(), true);
		}
		Member member = member(membership.configuration());
		if (this.joined == null && member != null
				&& (now - this.firstFoundNanos >= INTERVAL_NANOS || allHaveResponded())) {
			this.joined = new Joined(found, member.memberId(), false);
		}
	}

	private @Nullable Member member(Configuration configuration) {
		for (Member member : configuration.members()) {
			if (!this.newId && member.address().equals(this.address)) {
				return member;
			}
		}
		return null;
	}

	private boolean allHaveResponded() {
		for (int target = 0; target < this.network.targets(); target++) {
			if (this.network.isConnected(target) && !this.responders.contains(target)) {
				return false;
			}
		}
		return true;
	}

	private void sendRequests(long now) {
		GroupLocation found = this.location;
		if (found != null) {
			completeIfAdmitted(found, now);
		}
		if (this.joined != null) {
			return;
		}
		for (int target = 0; target < this.network.targets(); target++) {
			if (this.network.isConnected(target)) {
				this.network.send(target, new LocateGroup(this.client));
			}
		}
		if (found != null && member(found.membership().configuration()) == null) {
			join(found);
		}
	}

	/**
	 * Send a join request, alternating between the primary, if it is connected, and the
	 * other replicas in turn, which forward it.
	 */
	private void join(GroupLocation found) {
		int primary = found.membership().configuration().primary(found.view());
		int targets = this.network.targets();
		int chosen = -1;
		for (int i = 1; i <= targets; i++) {
			int candidate = Math.floorMod(this.joinTarget + i, targets);
			if (!this.network.isConnected(candidate)) {
				continue;
			}
			if (this.joins % 2 == 0 && this.network.memberId(candidate) == primary) {
				chosen = candidate;
				break;
			}
			chosen = (chosen < 0) ? candidate : chosen;
		}
		UUID replaced = (this.previousStandby != null) ? this.previousStandby.processId() : Join.NO_PROCESS;
		if (chosen >= 0 && this.network.send(chosen,
				new Join(this.client, this.address, this.processId, replaced, this.newId))) {
			this.joinTarget = (this.joins % 2 == 0) ? this.joinTarget : chosen;
			this.joins++;
		}
	}

	private int connected() {
		int connected = 0;
		for (int target = 0; target < this.network.targets(); target++) {
			connected += this.network.isConnected(target) ? 1 : 0;
		}
		return connected;
	}

}
