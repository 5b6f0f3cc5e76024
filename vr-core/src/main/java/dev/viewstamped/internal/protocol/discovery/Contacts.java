package dev.viewstamped.internal.protocol.discovery;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;

/**
 * What earlier rounds have shown about whom to probe, and how long to wait for answers.
 *
 * @param named the replica addresses that other instances reported in the latest round
 * @param rivals the addresses of the groups to which this replica has yielded
 * @param voters the replicas whose consent a forced recovery was asking for
 * @param used the addresses in DNS that are or were those of this group's replicas. If
 * one of them does not answer, it is not mistaken for a starting instance
 * @param slowRounds how many rounds had a probe time out while no group was found
 */
record Contacts(List<String> named, Set<String> rivals, List<Member> voters, List<String> used, int slowRounds) {

	static final Contacts NONE = new Contacts(List.of(), Set.of(), List.of(), List.of(), 0);

	private static final int MAX_DOUBLINGS = 4;

	Contacts afterLookup(List<String> answer, GroupSummary own) {
		List<String> replicas = own.addresses();
		return new Contacts(this.named, this.rivals, this.voters,
				answer.stream().filter((it) -> this.used.contains(it) || replicas.contains(it)).toList(),
				this.slowRounds);
	}

	Contacts after(Observations seen) {
		Round round = seen.round();
		GroupSummary own = seen.local().group();
		boolean slow = round.hasSlowProbe();
		boolean hasGroup = own != null || !round.runningGroups().isEmpty();
		return new Contacts(addresses(round.groups().values()), (own != null) ? rivalsAfter(seen, own) : this.rivals,
				seen.local().voters(), this.used,
				hasGroup ? 0 : Math.min(this.slowRounds + (slow ? 1 : 0), MAX_DOUBLINGS));
	}

	/**
	 * Once this replica has yielded, follow the other groups to their current addresses.
	 * While none runs, keep the silent addresses, so that a replica that has resumed
	 * yields again on contact.
	 */
	private Set<String> rivalsAfter(Observations seen, GroupSummary own) {
		Set<String> next = new HashSet<>();
		List<GroupSummary> running = seen.round().rivalsOf(own);
		if (running.isEmpty()) {
			this.rivals.stream()
				.filter((it) -> seen.round().result(it) instanceof ProbeResult.Unknown)
				.forEach(next::add);
		}
		else if (!this.rivals.isEmpty()) {
			next.addAll(addresses(running));
		}
		seen.resumableYield().ifPresent((yielded) -> next.addAll(yielded.addresses()));
		return Set.copyOf(next);
	}

	private static List<String> addresses(Collection<GroupSummary> groups) {
		return groups.stream().flatMap((group) -> group.addresses().stream()).toList();
	}

	Duration probeTimeout() {
		return Duration.ofNanos(PolicyTiming.MIN_PROBE_TIMEOUT_NANOS).multipliedBy(1L << this.slowRounds);
	}

}
