package dev.viewstamped.internal.protocol.discovery;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Placement;
import dev.viewstamped.internal.protocol.model.Spread;
import dev.viewstamped.internal.protocol.replica.port.Condition.Discovering;
import dev.viewstamped.internal.protocol.replica.port.Condition.Discovering.Reason;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the founders of the first group, much as Akka Cluster Bootstrap does. Every
 * address in the answer must have said that it has no group, and all participants must
 * have seen the same answer for some seconds. The founders are those that spread the
 * votes best, and among equals the lowest addresses. They then run the bootstrap
 * protocol, which asks each of them again.
 */
final class FirstGroup {

	static final long STABLE_NANOS = 3_000_000_000L;

	/** How long a few instances wait for others. */
	static final long SMALL_GROUP_NANOS = 15_000_000_000L;

	private final DiscoveryOptions options;

	private final Debounce<UUID> stability = new Debounce<>(STABLE_NANOS);

	private final Debounce<List<String>> sameAnswer = new Debounce<>(SMALL_GROUP_NANOS);

	private List<String> answer = List.of();

	private @Nullable UUID plan;

	private boolean hasSeenGroup;

	FirstGroup(DiscoveryOptions options) {
		this.options = options;
	}

	@Nullable UUID plan() {
		return this.plan;
	}

	/**
	 * Record that there has been a group. A few instances may then be all that this one
	 * can see of it.
	 */
	void onGroup() {
		this.hasSeenGroup = true;
		reset();
	}

	void reset() {
		this.plan = null;
		this.stability.reset();
	}

	/**
	 * Decide after a round that has found no running group.
	 * @param installation the name of this installation, for the condition
	 */
	Decision decide(Round round, boolean refuses, String installation, long nowNanos) {
		boolean hasWaitedForOthers = this.sameAnswer.hasLasted(round.answer(), nowNanos);
		if (!round.answer().equals(this.answer)) {
			this.answer = round.answer();
			reset();
		}
		Discovering blocked = blocked(round, installation);
		if (blocked != null) {
			// The plan stays, or slow probes could keep the participants from ever
			// agreeing
			return new Decision.Wait(blocked);
		}
		SortedMap<String, ProbeResult.NoGroup> participants = new TreeMap<>();
		for (String address : round.answer()) {
			if (round.results().get(address) instanceof ProbeResult.NoGroup it) {
				participants.put(it.address(), it);
			}
		}
		Discovering refusal = refusal(round, participants, refuses);
		if (refusal != null) {
			reset();
			return new Decision.Wait(refusal);
		}
		List<String> founders = founders(participants.values());
		UUID seen = UUID.nameUUIDFromBytes((round.answer() + " " + founders).getBytes(StandardCharsets.UTF_8));
		boolean awaitsOthers = participants.size() < this.options.minInstances() && !hasWaitedForOthers;
		this.plan = (this.stability.hasLasted(seen, nowNanos) && !awaitsOthers) ? seen : null;
		if (awaitsOthers) {
			return soon(Reason.AWAITING_OTHERS, founders);
		}
		// The founders of an earlier plan may still complete their bootstrap
		List<String> unsettled = addresses(participants, (it) -> (it.hasMemberId() && !founders.contains(it.address()))
				|| !seen.equals(it.address().equals(round.ownAddress()) ? this.plan : it.plan()));
		if (!unsettled.isEmpty()) {
			return soon(Reason.UNSETTLED, unsettled);
		}
		if (!founders.contains(round.ownAddress())) {
			return soon(Reason.OTHERS_FORM, founders);
		}
		return new Decision.Form(new Configuration(0,
				IntStream.range(0, founders.size()).mapToObj((id) -> new Member(id, founders.get(id))).toList()),
				founders.indexOf(round.ownAddress()));
	}

	/**
	 * Wait for a group that is about to form. Only a first rollout needs the instance to
	 * be ready before that.
	 */
	private Decision soon(Reason reason, List<String> subjects) {
		return new Decision.Wait(new Discovering(this.options.firstRollout(), reason, subjects));
	}

	/**
	 * Return the addresses that may hide a group, if any.
	 */
	private @Nullable Discovering blocked(Round round, String installation) {
		if (round.lookupProblem() != null) {
			return new Discovering(false, Reason.LOOKUP_FAILED, List.of(round.lookupProblem()));
		}
		if (round.ownAddress().isEmpty()) {
			return new Discovering(false, Reason.NOT_LISTED, round.answer());
		}
		List<String> unmarked = new ArrayList<>();
		List<String> blocking = new ArrayList<>();
		for (String address : round.answer()) {
			ProbeResult result = round.results().getOrDefault(address, new ProbeResult.Unknown("not asked yet"));
			if (result instanceof ProbeResult.Unmarked it && !this.options.firstRollout()) {
				unmarked.add(address + " (HTTP status " + it.status() + ")");
			}
			else if (result instanceof ProbeResult.Unknown it) {
				blocking.add(address + " (" + it.problem() + ")");
			}
			else if (result instanceof ProbeResult.OtherInstallation it) {
				blocking.add("%s (belongs to the installation '%s', but this instance to '%s')".formatted(address,
						it.name(), installation));
			}
			else if (result instanceof ProbeResult.InGroup) {
				blocking.add(address + " (has stopped with the state of a group)");
			}
			else if (result instanceof ProbeResult.NoGroup it && it.address().isEmpty()) {
				blocking.add(address + " (has not found its own address)");
			}
		}
		if (!unmarked.isEmpty()) {
			return new Discovering(false, Reason.UNMARKED, unmarked);
		}
		return blocking.isEmpty() ? null : new Discovering(false, Reason.BLOCKED, blocking);
	}

	/**
	 * Return why the participants form no group, if there is a reason.
	 */
	private @Nullable Discovering refusal(Round round, Map<String, ProbeResult.NoGroup> participants, boolean refuses) {
		if (!participants.containsKey(round.ownAddress())) {
			return new Discovering(false, Reason.NOT_LISTED, round.answer());
		}
		List<String> refusing = addresses(participants,
				(it) -> it.address().equals(round.ownAddress()) ? refuses : it.refuses());
		if (!refusing.isEmpty()) {
			return new Discovering(true, Reason.REFUSED, refusing);
		}
		boolean mayBeSmall = this.options.autopilot().formsSmallGroups() && !this.hasSeenGroup
				&& round.answer()
					.stream()
					.allMatch((address) -> round.results().get(address) instanceof ProbeResult.NoGroup);
		return (participants.size() < this.options.minInstances() && !mayBeSmall)
				? new Discovering(true, Reason.TOO_FEW, List.copyOf(participants.keySet()), this.options.minInstances())
				: null;
	}

	/**
	 * Choose one founder after the other, each as far from the earlier ones as possible.
	 */
	private List<String> founders(Collection<ProbeResult.NoGroup> participants) {
		List<Placement> remaining = new ArrayList<>(
				participants.stream().map((it) -> new Placement(it.location(), it.address())).toList());
		List<Placement> chosen = new ArrayList<>();
		while (chosen.size() < this.options.autopilot().members() && !remaining.isEmpty()) {
			Placement next = Collections.max(remaining,
					Comparator.comparing((it) -> Spread.of(Stream.concat(chosen.stream(), Stream.of(it)).toList())));
			remaining.remove(next);
			chosen.add(next);
		}
		return chosen.stream().map(Placement::address).sorted().toList();
	}

	private static List<String> addresses(Map<String, ProbeResult.NoGroup> participants,
			Predicate<ProbeResult.NoGroup> filter) {
		return participants.values().stream().filter(filter).map(ProbeResult.NoGroup::address).toList();
	}

}
