package dev.viewstamped.internal.protocol.discovery;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.port.Condition.Discovering;
import dev.viewstamped.internal.protocol.replica.port.Condition.Discovering.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the founders of the first group, much as Akka Cluster Bootstrap does. Every
 * address in the answer must have said that it has no group, and all participants must
 * have seen the same answer for some seconds. The founders are the participants with the
 * lowest addresses. They then run the bootstrap protocol, which asks each of them again.
 */
final class FirstGroup {

	static final long STABLE_NANOS = 3_000_000_000L;

	private final int members;

	private final int minInstances;

	private final Debounce<UUID> stability = new Debounce<>(STABLE_NANOS);

	private @Nullable UUID plan;

	FirstGroup(int members, int minInstances) {
		this.members = members;
		this.minInstances = minInstances;
	}

	@Nullable UUID plan() {
		return this.plan;
	}

	void reset() {
		this.plan = null;
		this.stability.reset();
	}

	/**
	 * Decide after a round that has found no running group.
	 */
	Decision decide(Round round, boolean refuses, long nowNanos) {
		SortedMap<String, ProbeResult.NoGroup> participants = new TreeMap<>();
		for (String address : round.answer()) {
			if (round.results().get(address) instanceof ProbeResult.NoGroup it) {
				participants.put(it.address(), it);
			}
		}
		Discovering obstacle = obstacle(round, participants, refuses);
		if (obstacle != null) {
			reset();
			return new Decision.Wait(obstacle);
		}
		List<String> founders = participants.keySet().stream().limit(this.members).toList();
		UUID seen = UUID.nameUUIDFromBytes((round.answer() + " " + founders).getBytes(StandardCharsets.UTF_8));
		this.plan = this.stability.hasLasted(seen, nowNanos) ? seen : null;
		// The founders of an earlier plan may still complete their bootstrap
		List<String> unsettled = addresses(participants, (it) -> (it.hasMemberId() && !founders.contains(it.address()))
				|| !seen.equals(it.address().equals(round.ownAddress()) ? this.plan : it.plan()));
		if (!unsettled.isEmpty()) {
			return new Decision.Wait(new Discovering(true, Reason.UNSETTLED, unsettled));
		}
		if (!founders.contains(round.ownAddress())) {
			return new Decision.Wait(new Discovering(true, Reason.OTHERS_FORM, founders));
		}
		return new Decision.Form(new Configuration(0,
				IntStream.range(0, founders.size()).mapToObj((id) -> new Member(id, founders.get(id))).toList()),
				founders.indexOf(round.ownAddress()));
	}

	private @Nullable Discovering obstacle(Round round, Map<String, ProbeResult.NoGroup> participants,
			boolean refuses) {
		if (round.lookupProblem() != null) {
			return new Discovering(false, Reason.LOOKUP_FAILED, List.of(round.lookupProblem()));
		}
		if (round.ownAddress().isEmpty()) {
			return new Discovering(false, Reason.NOT_LISTED, round.answer());
		}
		boolean listed = participants.containsKey(round.ownAddress());
		boolean noGroup = listed;
		List<String> blocking = new ArrayList<>();
		for (String address : round.answer()) {
			ProbeResult result = round.results().getOrDefault(address, new ProbeResult.Unknown("not asked yet"));
			if (result instanceof ProbeResult.Unknown it) {
				blocking.add(address + " (" + it.problem() + ")");
				noGroup = false;
			}
			else if (result instanceof ProbeResult.InGroup) {
				blocking.add(address + " (has stopped with the state of a group)");
				noGroup = false;
			}
			else if (result instanceof ProbeResult.NoGroup it && it.address().isEmpty()) {
				blocking.add(address + " (has not found its own address)");
			}
		}
		if (!blocking.isEmpty()) {
			return new Discovering(noGroup, Reason.BLOCKED, blocking);
		}
		if (!listed) {
			return new Discovering(false, Reason.NOT_LISTED, round.answer());
		}
		List<String> refusing = addresses(participants,
				(it) -> it.address().equals(round.ownAddress()) ? refuses : it.refuses());
		if (!refusing.isEmpty()) {
			return new Discovering(true, Reason.REFUSED, refusing);
		}
		return (participants.size() < this.minInstances)
				? new Discovering(true, Reason.TOO_FEW, List.copyOf(participants.keySet()), this.minInstances) : null;
	}

	private static List<String> addresses(Map<String, ProbeResult.NoGroup> participants,
			Predicate<ProbeResult.NoGroup> filter) {
		return participants.values().stream().filter(filter).map(ProbeResult.NoGroup::address).toList();
	}

}
