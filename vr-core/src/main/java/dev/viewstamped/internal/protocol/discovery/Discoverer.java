package dev.viewstamped.internal.protocol.discovery;

import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;

import dev.viewstamped.internal.protocol.discovery.Decision.Rule;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;

/**
 * Decides from rounds of probes whether an instance waits, forms a group, joins a group
 * or yields to one. Not in the paper. It never changes the members of a group, and a
 * replica discards its state only because of another replica's answer, never because of
 * silence or a missing address.
 * <p>
 * These are pure functions. In each round, a process looks up the addresses, probes the
 * {@link #targets}, {@linkplain #remember remembers} the results, and then
 * {@linkplain #decide decides}.
 */
public final class Discoverer {

	private Discoverer() {
	}

	/**
	 * Return the addresses to probe, which may include some that DNS omits. A replica
	 * with a quorum skips the replicas of its own group, so a healthy group sends no
	 * probes.
	 * @param addresses those that the lookup has returned, and those of recent callers
	 */
	public static Set<String> targets(DiscoveryMemory memory, Collection<String> addresses, LocalState local,
			PolicySettings settings) {
		Set<String> targets = new TreeSet<>(addresses);
		targets.addAll(memory.contacts().named());
		targets.addAll(memory.contacts().rivals());
		GroupSummary own = local.group();
		if (memory.attempt() instanceof Action.Form form && own == null) {
			form.founders().members().forEach((founder) -> targets.add(founder.address()));
		}
		if (own != null && own.hasQuorum()) {
			// Another directory may have moved to the address of a silent replica
			own.replicas()
				.stream()
				.filter((replica) -> !settings.durable() || own.isConnectedTo(replica))
				.forEach((replica) -> targets.remove(replica.address()));
		}
		else {
			memory.known().replicas().forEach((replica) -> targets.add(replica.address()));
		}
		return targets;
	}

	/**
	 * Return the memory after a round. A stopping process learns nothing more.
	 */
	public static DiscoveryMemory remember(DiscoveryMemory before, Observations seen) {
		if (seen.local().shutdown() != null) {
			return before;
		}
		boolean hasState = seen.local().group() != null;
		ProcessHistory history = before.history().after(seen);
		KnownReplicas known = before.known().after(seen, history.resolved());
		DiscoveryMemory memory = new DiscoveryMemory(history, before.contacts().after(seen), known,
				before.findings().after(seen, known),
				(hasState || !seen.round().groups().isEmpty()) ? before.formation().withoutFounders()
						: before.formation(),
				before.standoff().after(seen, history), before.deferred(),
				(hasState || seen.local().waiting()) ? null : before.attempt());
		return (!hasState && new RulesWithoutState(memory, seen).needsFounders()) ? FirstGroup.remember(memory, seen)
				: memory;
	}

	/**
	 * Decide what to do after a round.
	 * @param memory the memory that includes this round
	 */
	public static Decision decide(DiscoveryMemory memory, Observations seen) {
		LocalState local = seen.local();
		if (local.shutdown() != null) {
			// A stopping instance neither forms nor joins a group
			return (local.shutdown().foundedGroup() || mayHaveStartingInstance(memory, seen.round(), local.shutdown()))
					? Decision.carryOn(Rule.AWAIT_REPLACEMENT) : new Decision(Rule.STOP_LAST, new Action.StopLast());
		}
		return (local.group() != null) ? new RulesWithState(memory, seen, local.group(), local.memberId()).decide()
				: new RulesWithoutState(memory, seen).decide();
	}

	/**
	 * Return whether a new instance may be starting that could replace this stopping one.
	 * A new address that does not answer counts, because its port may not be open yet.
	 * The group's own replicas do not, whether or not they were probed. Also {@code true}
	 * if the DNS lookup failed or began before the shutdown.
	 */
	private static boolean mayHaveStartingInstance(DiscoveryMemory memory, Round round, LocalState.Shutdown shutdown) {
		return round.startedNanos() - shutdown.sinceNanos() < 0 || round.lookupProblem() != null
				|| round.replicas().anyMatch((it) -> it.group().resuming() && it.group().id().equals(memory.groupId()))
				|| round.answer()
					.stream()
					.anyMatch((address) -> round.results().get(address) instanceof ProbeResult.NoGroup
							|| (round.results().get(address) instanceof ProbeResult.Unknown
									&& !memory.contacts().used().contains(address)));
	}

}
