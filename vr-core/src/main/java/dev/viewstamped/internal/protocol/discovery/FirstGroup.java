package dev.viewstamped.internal.protocol.discovery;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.discovery.Decision.Rule;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Placement;
import dev.viewstamped.internal.protocol.model.Spread;
import dev.viewstamped.internal.protocol.replica.report.Condition.Discovering;
import dev.viewstamped.internal.protocol.replica.report.Condition.Discovering.Reason;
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

	private final DiscoveryMemory memory;

	private final Observations seen;

	private final Round round;

	/** The discovered instances that have reported having no group, by address. */
	private final SortedMap<String, ProbeResult.NoGroup> participants = new TreeMap<>();

	/** The participant that has retained the most recent log, if any has. */
	private final ProbeResult.@Nullable NoGroup heir;

	FirstGroup(DiscoveryMemory memory, Observations seen) {
		this.memory = memory;
		this.seen = seen;
		this.round = seen.round();
		for (String address : this.round.answer()) {
			if (this.round.result(address) instanceof ProbeResult.NoGroup it) {
				this.participants.put(it.address(), it);
			}
		}
		this.heir = this.participants.values()
			.stream()
			.filter((it) -> it.retained() != null)
			.max(Comparator.comparing(ProbeResult.NoGroup::retained))
			.orElse(null);
	}

	/**
	 * Advance the formation after a round that has found no group to join.
	 */
	static DiscoveryMemory remember(DiscoveryMemory before, Observations seen) {
		Formation formation = before.formation().afterAnswer(seen.round().answer());
		FirstGroup group = new FirstGroup(before.with(formation), seen);
		if (group.missingAnswers() != null) {
			// Keep the founders chosen so far. If each slow probe reset them, the
			// instances might never agree
			return before.with(formation);
		}
		return before.with((group.obstacle() != null) ? formation.withoutFounders()
				: formation.afterChoice(group.digest(group.founders()), seen.nowNanos()));
	}

	Decision decide() {
		Discovering missing = missingAnswers();
		Decision obstacle = (missing != null) ? Decision.waiting(Rule.AWAIT_ANSWERS, missing) : obstacle();
		if (obstacle != null) {
			return obstacle;
		}
		List<String> founders = founders();

		// Wait until every instance has chosen the same founders, and no other instance
		// still runs a replica from an earlier attempt, which could form a second group
		UUID digest = digest(founders);
		List<String> unsettled = addresses((it) -> (it.hasMemberId() && !founders.contains(it.address()))
				|| !digest.equals(isSelf(it) ? this.memory.plan() : it.plan()));
		if (this.heir != null && !isSelf(this.heir)) {
			return awaitGroup(Rule.AWAIT_FOUNDERS, Reason.RETAINED_ELSEWHERE, founders);
		}
		if (!unsettled.isEmpty()) {
			return awaitGroup(Rule.AWAIT_AGREEMENT, Reason.UNSETTLED, unsettled);
		}
		if (!founders.contains(this.round.ownAddress())) {
			return awaitGroup(Rule.AWAIT_FOUNDERS, Reason.OTHERS_FORM, founders);
		}
		if (this.heir != null) {
			return new Decision(Rule.CONTINUE_FROM_COPY, new Action.Continue());
		}
		Configuration members = new Configuration(0,
				IntStream.range(0, founders.size()).mapToObj((id) -> new Member(id, founders.get(id))).toList());
		return new Decision(Rule.FORM, new Action.Form(members, founders.indexOf(this.round.ownAddress())));
	}

	private Decision awaitGroup(Rule rule, Reason reason, List<String> subjects) {
		return Decision.waiting(rule, new Discovering(replacesReleaseWithoutLibrary(), reason, subjects));
	}

	/**
	 * Return whether this is the rollout that adds this library. Only then is an instance
	 * ready without a group, so that the rollout goes on. Any other rollout could replace
	 * a group that DNS does not list.
	 */
	private boolean replacesReleaseWithoutLibrary() {
		return this.seen.isBootstrapDate() && this.round.answer()
			.stream()
			.anyMatch((address) -> this.round.result(address) instanceof ProbeResult.Unmarked);
	}

	/**
	 * Return why no group may form yet if the lookup is unusable or an address may belong
	 * to an existing group, or else {@code null}.
	 */
	private @Nullable Discovering missingAnswers() {
		if (this.round.lookupProblem() != null) {
			return new Discovering(false, Reason.LOOKUP_FAILED, List.of(this.round.lookupProblem()));
		}
		if (this.round.ownAddress().isEmpty()) {
			return new Discovering(false, Reason.NOT_LISTED, this.round.answer());
		}

		List<String> unmarked = new ArrayList<>();
		List<String> blocking = new ArrayList<>();
		for (String address : this.round.answer()) {
			switch (this.round.result(address)) {
				case ProbeResult.Unmarked it when !this.seen.isBootstrapDate() ->
					unmarked.add(address + " (HTTP status " + it.status() + ")");
				case ProbeResult.Unknown it -> blocking.add(address + " (" + it.problem() + ")");
				case ProbeResult.OtherInstallation it ->
					blocking.add("%s (belongs to the installation '%s', but this instance to '%s')".formatted(address,
							it.name(), this.memory.history().installation()));
				case ProbeResult.InGroup _ -> blocking.add(address + " (has stopped with the state of a group)");
				case ProbeResult.NoGroup it when it.address().isEmpty() ->
					blocking.add(address + " (has not found its own address)");
				case ProbeResult.Unmarked _, ProbeResult.NoGroup _ -> {
				}
			}
		}
		if (!unmarked.isEmpty()) {
			return new Discovering(false, Reason.UNMARKED, unmarked);
		}
		return blocking.isEmpty() ? null : new Discovering(false, Reason.BLOCKED, blocking);
	}

	/**
	 * Return why the participants must not start a group, or {@code null} if they may.
	 * Too few are a risk, because the missing ones may be unreachable and have a group.
	 */
	private @Nullable Decision obstacle() {
		if (!this.participants.containsKey(this.round.ownAddress())) {
			return Decision.waiting(Rule.AWAIT_ANSWERS, new Discovering(false, Reason.NOT_LISTED, this.round.answer()));
		}
		if (this.heir != null) {
			return obstacleToHeir(this.heir);
		}
		String missingVolume = this.seen.autopilot().missingVolume();
		if (missingVolume != null) {
			return Decision.waiting(Rule.AWAIT_VOLUME,
					new Discovering(false, Reason.NO_VOLUME_TO_FORM, List.of(missingVolume)));
		}
		List<String> refusing = addresses((it) -> isSelf(it) ? this.memory.history().refuses() : it.refuses());
		if (!refusing.isEmpty()) {
			return awaitGroup(Rule.REFUSE_TO_FORM, Reason.REFUSED, refusing);
		}
		int needed = this.seen.settings().minInstances(this.seen.autopilot());
		return (this.participants.size() >= needed) ? null
				: Decision.waiting(Rule.AWAIT_MIN_INSTANCES, new Discovering(replacesReleaseWithoutLibrary(),
						Reason.TOO_FEW, List.copyOf(this.participants.keySet()), needed, null));
	}

	/**
	 * Return why the heir must not continue by itself. Nothing proves its copy complete.
	 */
	private @Nullable Decision obstacleToHeir(ProbeResult.NoGroup holder) {
		List<String> silent = this.memory.findings().awaited().stream().map(Member::address).toList();
		if (!silent.isEmpty()) {
			return Decision.waiting(Rule.AWAIT_SILENT_REPLICAS,
					new Discovering(isSelf(holder), isSelf(holder) ? Reason.RETAINED : Reason.SILENT_REPLICAS, silent));
		}
		return (!isSelf(holder) || this.seen.local().mayLoseCommands()) ? null
				: Decision.waiting(Rule.AWAIT_OPERATOR, new Discovering(true, Reason.RETAINED, List.of()));
	}

	/**
	 * Return the heir, or else choose the founders greedily, to spread them over as many
	 * failure domains as possible.
	 */
	private List<String> founders() {
		if (this.heir != null) {
			return List.of(this.heir.address());
		}
		List<Placement> remaining = new ArrayList<>(
				this.participants.values().stream().map((it) -> new Placement(it.location(), it.address())).toList());
		List<Placement> chosen = new ArrayList<>();
		while (chosen.size() < this.seen.autopilot().voters() && !remaining.isEmpty()) {
			Placement next = Collections.max(remaining,
					Comparator.comparing((it) -> Spread.of(Stream.concat(chosen.stream(), Stream.of(it)).toList())));
			remaining.remove(next);
			chosen.add(next);
		}
		return chosen.stream().map(Placement::address).sorted().toList();
	}

	private UUID digest(List<String> founders) {
		return UUID.nameUUIDFromBytes((this.round.answer() + " " + founders).getBytes(StandardCharsets.UTF_8));
	}

	private boolean isSelf(ProbeResult.NoGroup participant) {
		return participant.address().equals(this.round.ownAddress());
	}

	private List<String> addresses(Predicate<ProbeResult.NoGroup> filter) {
		return this.participants.values().stream().filter(filter).map(ProbeResult.NoGroup::address).toList();
	}

}
