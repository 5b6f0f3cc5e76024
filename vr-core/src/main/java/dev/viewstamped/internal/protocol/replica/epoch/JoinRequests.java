package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.UUID;
import java.util.regex.Pattern;

import dev.viewstamped.internal.protocol.message.GroupFound;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.normal.Backpressure;
import dev.viewstamped.internal.protocol.replica.normal.ClientRequests;
import dev.viewstamped.internal.protocol.replica.normal.NormalCase;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * The replica side of joining a group. Responds to discovery requests (§7.4) and, at the
 * primary, admits new processes as non-voting standbys (§7.5). Admission goes through the
 * log, so all replicas assign the same ID to a standby. A request that cannot be handled
 * yet gets no response, and the joining process retries.
 */
public final class JoinRequests {

	private static final Pattern ADDRESS = Pattern
		.compile("(?:wss?://)?(?:\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9._-]+):\\d{1,5}(?:/\\S*)?");

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final ClientRequests requests;

	private final LogApplier applier;

	private final NormalCase normalCase;

	private final Backpressure backpressure;

	private final Reconfiguration reconfiguration;

	public JoinRequests(ReplicaState state, FailureDetector failureDetector, ClientRequests requests,
			LogApplier applier, NormalCase normalCase, Backpressure backpressure, Reconfiguration reconfiguration) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.requests = requests;
		this.applier = applier;
		this.normalCase = normalCase;
		this.backpressure = backpressure;
		this.reconfiguration = reconfiguration;
	}

	static boolean isAddress(String value) {
		return value.length() <= MembershipPayload.MAX_ADDRESS_CHARS && ADDRESS.matcher(value).matches();
	}

	/**
	 * Respond with the group's location. A replica without state does not respond,
	 * because it knows only its own settings.
	 */
	public void on(long origin, LocateGroup message) {
		if (this.state.hasGroup() && this.state.status() != Status.RECOVERING) {
			this.requests.reply(origin, groupFound(message.client()));
		}
	}

	public void on(long origin, Join message) {
		if (!this.state.hasGroup() || this.state.status() == Status.RECOVERING || !isAddress(message.address())) {
			return;
		}
		if (isKnown(message)) {
			this.requests.reply(origin, groupFound(message.client()));
		}
		else if (this.state.isPrimary()) {
			if (!this.backpressure.mustQueue()) {
				admit(origin, message);
			}
			else {
				// If the queue is full, the request is dropped and the process retries
				this.backpressure.enqueue(message.processId(), () -> on(origin, message));
			}
		}
		else if (this.requests.canForward(origin)) {
			this.requests.forward(origin, message);
		}
	}

	private boolean isKnown(Join message) {
		Membership membership = this.state.knownMembership().membership();
		if (message.newId()) {
			return membership.standbyOf(message.processId()) != null;
		}
		Standby standby = membership.standbyAt(message.address());
		if (standby != null) {
			return standby.processId().equals(message.processId());
		}
		return membership.configuration()
			.members()
			.stream()
			.anyMatch((member) -> member.address().equals(message.address()));
	}

	private void admit(long origin, Join message) {
		Membership membership = this.applier.lastMembership();
		Standby existing = message.newId() ? membership.standbyOf(message.processId())
				: membership.standbyAt(message.address());
		boolean isAdmitting = existing != null && existing.processId().equals(message.processId());
		if (!this.requests.acceptsEntries() || !this.normalCase.hasCapacity() || isAdmitting || isDelayed(message)
				|| membership.standbys().size() > Membership.MAX_STANDBYS) {
			return;
		}
		if (existing != null) {
			if (!existing.processId().equals(message.replaced())) {
				// The request does not name the standby that is at this address now, so
				// it is outdated. Reply with the current membership
				this.requests.reply(origin, groupFound(message.client()));
			}
			else if (this.failureDetector.isSilent(existing.memberId())) {
				// Restart the silence timer, which was measuring the previous process
				this.failureDetector.recordAlive(existing.memberId());
				// With automatic membership, a higher ID must mean a later start, so
				// remove the old standby and give the process a new ID
				propose(message, this.state.hasAutopilot() ? existing.memberId() : -1);
			}
			return;
		}
		boolean full = membership.standbys().size() >= Membership.MAX_STANDBYS;
		Standby displaced = full ? longestSilent(membership) : null;
		if (membership.nextMemberId() <= Member.MAX_ID && (!full || displaced != null)) {
			propose(message, (displaced != null) ? displaced.memberId() : -1);
		}
	}

	/** Return whether a replica already runs at the address of a request for a new ID. */
	private boolean isDelayed(Join message) {
		return message.newId() && location().membership()
			.replicas()
			.stream()
			.filter((replica) -> replica.address().equals(message.address()))
			.map(Member::memberId)
			.anyMatch((id) -> id == this.state.self() || this.failureDetector.isInContact(id));
	}

	private void propose(Join message, int displaced) {
		this.normalCase.propose(Operation.ADMIT,
				new MembershipPayload.NewStandby(message.address(), message.processId(), displaced,
						message.newId() ? -1 : absentAt(message.address()), message.newId())
					.encode(this.state.knownMembership().membership().versions().protocol()));
	}

	private int absentAt(String address) {
		return this.applier.lastMembership()
			.ancestry()
			.absent()
			.stream()
			.filter((member) -> member.address().equals(address))
			.mapToInt(Member::memberId)
			.findFirst()
			.orElse(-1);
	}

	private @Nullable Standby longestSilent(Membership membership) {
		Standby silent = null;
		for (Standby standby : membership.standbys()) {
			int id = standby.memberId();
			if (this.failureDetector.isSilent(id) && !this.reconfiguration.isAwaited(standby.address())
					&& (silent == null || this.failureDetector.silentNanos(id) > this.failureDetector
						.silentNanos(silent.memberId()))) {
				silent = standby;
			}
		}
		return silent;
	}

	private GroupFound groupFound(UUID client) {
		boolean serving = this.state.status().hasLog() && this.state.kind().keepsState() && this.applier.hasCaughtUp()
				&& this.failureDetector.quorum().hasQuorum();
		return new GroupFound(client, location(), serving, this.applier.quota(Long.MAX_VALUE).used().totalBytes());
	}

	private GroupLocation location() {
		return new GroupLocation(this.state.groupId(),
				this.state.addresses().current(this.state.knownMembership().membership()), this.state.view());
	}

}
