package dev.viewstamped.internal.protocol.replica.core;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;

/**
 * The addresses at which replicas have been found, which override those in the log. They
 * are not replicated, so a group whose directories have all moved needs no quorum to
 * learn them. A wrong one costs only time, because every connection proves its member ID.
 * Not in the paper.
 */
public final class Addresses {

	private final Map<Integer, String> found = new HashMap<>();

	/** Record where a replica is, and return whether that is news. */
	boolean record(Member replica) {
		return !replica.address().equals(this.found.put(replica.memberId(), replica.address()));
	}

	void forget(Predicate<Integer> departed) {
		this.found.keySet().removeIf(departed);
	}

	public Optional<String> of(int memberId) {
		return Optional.ofNullable(this.found.get(memberId));
	}

	public Member current(Member logged) {
		return new Member(logged.memberId(), of(logged.memberId()).orElse(logged.address()));
	}

	public Configuration current(Configuration logged) {
		return this.found.isEmpty() ? logged
				: logged.withMembers(logged.members().stream().map(this::current).toList());
	}

	public Membership current(Membership logged) {
		if (this.found.isEmpty()) {
			return logged;
		}
		List<Standby> standbys = logged.standbys()
			.stream()
			.map((it) -> new Standby(it.memberId(), of(it.memberId()).orElse(it.address()), it.processId(),
					it.incarnation(), it.leaving()))
			.toList();
		return new Membership(current(logged.configuration()), logged.incarnations(), logged.oldConfiguration(),
				logged.epochStart(), standbys, logged.nextMemberId(), logged.checkedEpoch(), logged.versions(),
				logged.ancestry());
	}

}
