package dev.viewstamped.internal.io.runtime;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

import dev.viewstamped.internal.io.transport.ConnectionReport;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.Condition;
import dev.viewstamped.internal.protocol.replica.port.PeerReport;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.port.Status;

import org.jspecify.annotations.Nullable;

/**
 * Diagnoses why a replica or client is unavailable: picks the one reason to show to
 * operators from the protocol's status and the connection errors.
 */
final class ConditionReport {

	private static final long NANOS_PER_SECOND = 1_000_000_000;

	private final long viewChangeTimeoutNanos;

	ConditionReport(long viewChangeTimeoutNanos) {
		this.viewChangeTimeoutNanos = viewChangeTimeoutNanos;
	}

	/**
	 * The one condition to show.
	 * @param replica the replica
	 * @param links its links
	 * @param refusal what handshakes say, if anything
	 * @return the condition; {@code null} if all is well
	 */
	@Nullable Condition condition(ReplicaReport replica, List<ConnectionReport> links, @Nullable Condition refusal) {
		Condition own = replica.condition();
		if (replica.status() == Status.STOPPED || replica.status() == Status.RETIRED) {
			return own;
		}
		if (!replica.available() && refusal != null) {
			return refusal;
		}
		if (replica.available() && NodeReport.isCutOff(replica, links)) {
			return new Condition(Condition.NO_QUORUM,
					"Waiting for the primary, member " + replica.primary() + ", to reach this member at its address: "
							+ "until then commands that are sent here cannot go on to it");
		}
		int missing = replica.quorum().needed() - replica.quorum().reachable();
		boolean noQuorum = (own == null) || own.code().equals(Condition.NO_QUORUM);
		if (noQuorum && missing > 0) {
			return new Condition(Condition.NO_QUORUM, waitingFor(replica, links, missing));
		}
		if (own != null && missing > 0) {
			String silent = silentMembers(replica, links);
			return silent.isEmpty() ? own : notInContact(own, silent);
		}
		return own;
	}

	/**
	 * What keeps a client from its group while it knows no primary.
	 * @param links its links
	 * @return the condition
	 */
	static Condition withoutPrimary(List<ConnectionReport> links) {
		return new Condition(Condition.NO_QUORUM, "Waiting for a primary: " + links.stream()
			.map((link) -> link.address() + " (" + ((link.problem() != null) ? link.problem() : "knows none") + ")")
			.collect(Collectors.joining(", ")));
	}

	/**
	 * Add what is wrong with the links to what a replica without a place waits for.
	 * @param own what it waits for, if anything
	 * @param links its links to members
	 * @return the condition; {@code null} if there was none
	 */
	static @Nullable Condition withProblems(@Nullable Condition own, List<ConnectionReport> links) {
		String problems = links.stream()
			.filter((link) -> link.problem() != null)
			.map((link) -> link.address() + " (" + link.problem() + ")")
			.collect(Collectors.joining(", "));
		return (own == null || problems.isEmpty()) ? own : notInContact(own, problems);
	}

	private static Condition notInContact(Condition own, String members) {
		String end = own.message().endsWith(".") ? " " : ". ";
		return new Condition(own.code(), own.message() + end + "Not in contact: " + members);
	}

	private String waitingFor(ReplicaReport replica, List<ConnectionReport> links, int missing) {
		String silent = silentMembers(replica, links);
		return "Waiting for " + missing + " more of " + replica.configuration().size() + " members"
				+ (silent.isEmpty() ? "" : ": " + silent);
	}

	private String silentMembers(ReplicaReport replica, List<ConnectionReport> links) {
		IntFunction<@Nullable ConnectionReport> link = (memberId) -> links.stream()
			.filter((candidate) -> candidate.memberId() == memberId)
			.findFirst()
			.orElse(null);
		List<String> members = new ArrayList<>();
		for (PeerReport peer : replica.peers()) {
			if (peer.silentNanos() < 0 || peer.silentNanos() > this.viewChangeTimeoutNanos) {
				members.add(describe(replica, peer, link.apply(peer.memberId())));
			}
		}
		return String.join(", ", members);
	}

	private static String describe(ReplicaReport replica, PeerReport peer, @Nullable ConnectionReport link) {
		String address = (link != null) ? link.address() : address(replica, peer.memberId());
		if (link != null && link.problem() != null) {
			return address + " (" + link.problem() + ")";
		}
		return address + ((peer.silentNanos() < 0) ? " (no answer yet)"
				: " (no answer for " + Math.max(1, peer.silentNanos() / NANOS_PER_SECOND) + " s)");
	}

	private static String address(ReplicaReport replica, int memberId) {
		Member member = replica.configuration().member(memberId);
		return (member != null) ? member.address() : "member " + memberId;
	}

}
