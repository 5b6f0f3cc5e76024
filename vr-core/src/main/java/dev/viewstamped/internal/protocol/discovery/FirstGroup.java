package dev.viewstamped.internal.protocol.discovery;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
import dev.viewstamped.internal.protocol.replica.port.PolicySettings;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the founders of the first group, much as Akka Cluster Bootstrap does. Every
 * discovered address must have reported that it has no group, and all participants must
 * have seen the same addresses for some seconds. The founders are those that spread the
 * votes best, and among equals the lowest addresses. They then run the bootstrap
 * protocol, which asks each of them again.
 * <p>
 * If a participant has retained the state of an earlier group, the one with the most
 * recent log continues that group instead.
 */
final class FirstGroup {

	static final long STABLE_NANOS = 3_000_000_000L;

	/** How long instances wait for more to appear before forming a smaller group. */
	static final long SMALL_GROUP_NANOS = 15_000_000_000L;

	/**
	 * How long the discovered addresses must stay the same before those that refuse
	 * connections are assumed to have no process, so that a group can form without them.
	 */
	static final long REFUSAL_NANOS = 30_000_000_000L;

	private final PolicySettings options;

	private final int members;

	private final Debounce<UUID> stability = new Debounce<>(STABLE_NANOS);

	private final Debounce<List<String>> sameAnswer = new Debounce<>(SMALL_GROUP_NANOS);

	private final Debounce<List<String>> lastingAnswer = new Debounce<>(REFUSAL_NANOS);

	private List<String> answer = List.of();

	private @Nullable UUID plan;

	FirstGroup(PolicySettings options, int members) {
		this.members = members;
		this.options = options;
	}

	private int minInstances() {
		return Objects.requireNonNullElse(this.options.minInstances(), this.members);
	}

	@Nullable UUID plan() {
		return this.plan;
	}

	/**
	 * Record that a group exists, and reset the timers for forming a new one.
	 */
	void onGroup() {
		this.lastingAnswer.reset();
		reset();
	}

	void reset() {
		this.plan = null;
		this.stability.reset();
	}

	/**
	 * Decide after a round that has found no running group.
	 * @param hasSeenGroup whether this process knows of an earlier group
	 * @param awaited the replicas of that group that may still serve or hold state
	 * @param installation the DNS name of this deployment, for messages to operators
	 */
	Decision decide(Round round, boolean refuses, boolean hasSeenGroup, List<Member> awaited, String installation,
			long nowNanos) {
		boolean hasWaitedForOthers = this.sameAnswer.hasLasted(round.answer(), nowNanos);
		if (!round.answer().equals(this.answer)) {
			this.answer = round.answer();
			reset();
		}
		List<String> vacant = vacant(round, nowNanos);
		Discovering blocked = blocked(round, vacant, installation);
		if (blocked != null) {
			// Wait without resetting the founders chosen so far. If each slow probe reset
			// them, the instances might never agree on the founders
			return new Decision.Wait(blocked);
		}
		SortedMap<String, ProbeResult.NoGroup> participants = new TreeMap<>();
		for (String address : round.answer()) {
			if (round.results().get(address) instanceof ProbeResult.NoGroup it) {
				participants.put(it.address(), it);
			}
		}
		ProbeResult.NoGroup heir = participants.values()
			.stream()
			.filter((it) -> it.retained() != null)
			.max(Comparator.comparing(ProbeResult.NoGroup::retained))
			.orElse(null);
		// Find the old group's replicas that may still be running. Ignore addresses that
		// refuse connections only if the new group will be empty: it then yields if the
		// old group reappears, whereas a group with retained state would replace the old
		// one
		List<String> silent = awaited.stream()
			.map(Member::address)
			.filter((address) -> heir != null || !vacant.contains(address))
			.toList();
		Discovering refusal = refusal(round, participants, refuses);
		refusal = (refusal != null) ? refusal : (heir != null) ? beforeContinuing(round, heir, silent)
				: beforeForming(round, participants, hasSeenGroup, silent);
		if (refusal != null) {
			reset();
			return new Decision.Wait(refusal);
		}
		List<String> founders = (heir != null) ? List.of(heir.address()) : founders(participants.values());
		UUID seen = UUID.nameUUIDFromBytes((round.answer() + " " + founders).getBytes(StandardCharsets.UTF_8));
		boolean awaitsOthers = heir == null && participants.size() < minInstances() && !hasWaitedForOthers;
		this.plan = (this.stability.hasLasted(seen, nowNanos) && !awaitsOthers) ? seen : null;
		if (awaitsOthers) {
			return soon(Reason.AWAITING_OTHERS, founders);
		}
		// Wait until every instance has chosen the same founders, and no other instance
		// still runs a replica from an earlier attempt, which could form a second group
		List<String> unsettled = addresses(participants, (it) -> (it.hasMemberId() && !founders.contains(it.address()))
				|| !seen.equals(it.address().equals(round.ownAddress()) ? this.plan : it.plan()));
		if (!unsettled.isEmpty()) {
			return soon(Reason.UNSETTLED, unsettled);
		}
		if (!founders.contains(round.ownAddress())) {
			return soon(Reason.OTHERS_FORM, founders);
		}
		if (heir != null) {
			return new Decision.Continue();
		}
		return new Decision.Form(new Configuration(0,
				IntStream.range(0, founders.size()).mapToObj((id) -> new Member(id, founders.get(id))).toList()),
				founders.indexOf(round.ownAddress()),
				this.options.formsSmallGroups() && (founders.size() < this.members || !vacant.isEmpty()));
	}

	/**
	 * Return the addresses that refuse connections and are assumed to have no process,
	 * such as a pod whose image cannot be pulled. A running older release that uses other
	 * ports refuses connections too. To rule that out, the result is empty unless two
	 * thirds of all addresses have answered, which is more than the extra pods that a
	 * rolling update starts.
	 */
	private List<String> vacant(Round round, long nowNanos) {
		boolean lasting = this.lastingAnswer.hasLasted(round.answer(), nowNanos);
		long answering = round.answer()
			.stream()
			.filter((it) -> round.result(it) instanceof ProbeResult.NoGroup)
			.count();
		return (this.options.formsSmallGroups() && lasting && 3 * answering >= 2L * round.answer().size())
				? round.answer()
					.stream()
					.filter((it) -> round.hasFailed(it, ProbeResult.Unknown.Cause.REFUSED))
					.toList()
				: List.of();
	}

	/**
	 * Return the decision to wait for a group that is about to form. The instance reports
	 * readiness meanwhile only with {@code vr.bootstrap=first-rollout}.
	 */
	private Decision soon(Reason reason, List<String> subjects) {
		return new Decision.Wait(new Discovering(this.options.isFirstRollout(), reason, subjects));
	}

	/**
	 * Return why no group may form yet if the lookup is unusable or an address may belong
	 * to an existing group, or else {@code null}.
	 */
	private @Nullable Discovering blocked(Round round, List<String> vacant, String installation) {
		if (round.lookupProblem() != null) {
			return new Discovering(false, Reason.LOOKUP_FAILED, List.of(round.lookupProblem()));
		}
		if (round.ownAddress().isEmpty()) {
			return new Discovering(false, Reason.NOT_LISTED, round.answer());
		}
		List<String> unmarked = new ArrayList<>();
		List<String> blocking = new ArrayList<>();
		for (String address : round.answer()) {
			ProbeResult result = round.result(address);
			if (result instanceof ProbeResult.Unmarked it && !this.options.isFirstRollout()) {
				unmarked.add(address + " (HTTP status " + it.status() + ")");
			}
			else if (result instanceof ProbeResult.Unknown it && !vacant.contains(address)) {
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
	 * Return why no group may form if this instance is not among the discovered ones or
	 * any instance refuses to bootstrap, or else {@code null}.
	 */
	private @Nullable Discovering refusal(Round round, Map<String, ProbeResult.NoGroup> participants, boolean refuses) {
		if (!participants.containsKey(round.ownAddress())) {
			return new Discovering(false, Reason.NOT_LISTED, round.answer());
		}
		List<String> refusing = addresses(participants,
				(it) -> it.address().equals(round.ownAddress()) ? refuses : it.refuses());
		return refusing.isEmpty() ? null : new Discovering(true, Reason.REFUSED, refusing);
	}

	private static @Nullable Discovering beforeContinuing(Round round, ProbeResult.NoGroup heir, List<String> silent) {
		return silent.isEmpty() ? null : new Discovering(true,
				heir.address().equals(round.ownAddress()) ? Reason.RETAINED : Reason.SILENT_REPLICAS, silent);
	}

	/**
	 * Check whether enough instances take part to form an empty group. Too few are a
	 * risk, because the missing instances may be unreachable and already have a group.
	 * @return the reason to wait, or {@code null} if the group may form
	 */
	private @Nullable Discovering beforeForming(Round round, Map<String, ProbeResult.NoGroup> participants,
			boolean hasSeenGroup, List<String> silent) {
		if (participants.size() >= minInstances()) {
			return null;
		}
		if (!this.options.formsSmallGroups() || (hasSeenGroup && !this.options.continues())
				|| round.answer().stream().anyMatch((it) -> round.result(it) instanceof ProbeResult.Unmarked)) {
			return new Discovering(true, Reason.TOO_FEW, List.copyOf(participants.keySet()), minInstances());
		}
		return silent.isEmpty() ? null : new Discovering(true, Reason.SILENT_REPLICAS, silent);
	}

	/**
	 * Choose the founders greedily, to spread them over as many failure domains as
	 * possible.
	 */
	private List<String> founders(Collection<ProbeResult.NoGroup> participants) {
		List<Placement> remaining = new ArrayList<>(
				participants.stream().map((it) -> new Placement(it.location(), it.address())).toList());
		List<Placement> chosen = new ArrayList<>();
		while (chosen.size() < this.members && !remaining.isEmpty()) {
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
