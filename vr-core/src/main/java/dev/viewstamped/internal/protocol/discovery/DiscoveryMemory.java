package dev.viewstamped.internal.protocol.discovery;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import org.jspecify.annotations.Nullable;

/**
 * What a process remembers between rounds of discovery. It is immutable, so any thread
 * may read it.
 *
 * @param deferred the observation for which the latest decision was deferred, if it was
 * @param attempt the action with which the process is trying to obtain state, if any
 */
public record DiscoveryMemory(ProcessHistory history, Contacts contacts, KnownReplicas known, Findings findings,
		Formation formation, Standoff standoff, Debounce deferred, @Nullable Action attempt) {

	public static DiscoveryMemory of(ProcessHistory history) {
		return new DiscoveryMemory(history, Contacts.NONE, KnownReplicas.NONE, Findings.NONE, Formation.NONE,
				Standoff.NONE, Debounce.NONE, null);
	}

	/**
	 * Remember the lookup with which a round starts.
	 * @param name the fully qualified name that was resolved, or an empty string
	 */
	public DiscoveryMemory afterLookup(String name, List<String> answer, LocalState local) {
		GroupSummary own = local.group();
		return new DiscoveryMemory(this.history.afterLookup(name),
				(own != null) ? this.contacts.afterLookup(answer, own) : this.contacts,
				(own != null) ? this.known.adopt(own, this.contacts.voters()) : this.known, this.findings,
				this.formation, this.standoff, this.deferred, local.waiting() ? null : this.attempt);
	}

	/**
	 * Remember what a round has decided.
	 */
	public DiscoveryMemory afterAction(Action action, long nowNanos) {
		boolean starts = switch (action) {
			case Action.Join _, Action.Form _, Action.Continue _ -> true;
			case Action.CarryOn _, Action.Defer _, Action.StopLast _, Action.Wait _, Action.Yield _, Action.Resume _ ->
				false;
		};
		boolean abandonsFounding = this.attempt instanceof Action.Form && action instanceof Action.Wait;
		return new DiscoveryMemory(this.history, this.contacts, this.known, this.findings,
				abandonsFounding ? this.formation.withoutFounders() : this.formation, this.standoff,
				(action instanceof Action.Defer it) ? this.deferred.observe(it.observation(), nowNanos) : Debounce.NONE,
				starts ? action : this.attempt);
	}

	/**
	 * Remember the last report of an incarnation. It may have heard of stops since the
	 * latest round, and no other instance may be left to report them.
	 * @param repaired whether an operator has given up its group, which is then forgotten
	 */
	public DiscoveryMemory afterIncarnation(ReplicaReport last, boolean repaired, long nowNanos) {
		KnownReplicas next = repaired ? KnownReplicas.NONE
				: this.known.withStops(Stream.ofNullable(GroupSummary.of(last)).toList(), nowNanos);
		return new DiscoveryMemory(this.history, this.contacts, next, this.findings, this.formation, this.standoff,
				this.deferred, this.attempt);
	}

	/**
	 * Return whether a group that was found counts. Before the first successful lookup,
	 * probes cannot exclude another installation, so only the process's own group and its
	 * successors do.
	 */
	boolean isOfOwnInstallation(GroupSummary group) {
		UUID own = groupId();
		return this.history.resolved() || (own != null && (group.id().equals(own) || group.succeeds(own)));
	}

	DiscoveryMemory with(Formation next) {
		return new DiscoveryMemory(this.history, this.contacts, this.known, this.findings, next, this.standoff,
				this.deferred, this.attempt);
	}

	/** Remember that the directory has held state, which forbids a new group. */
	public DiscoveryMemory withUsedDirectory(@Nullable UUID groupId) {
		return new DiscoveryMemory(
				new ProcessHistory(this.history.installation(), this.history.resolved(), true, true, groupId),
				this.contacts, this.known, this.findings, this.formation, this.standoff, this.deferred, this.attempt);
	}

	/**
	 * Defer a decision until consecutive rounds have made an observation for some time.
	 */
	Decision onceLasted(Object observation, long durationNanos, Observations seen, Decision decision) {
		return this.deferred.observe(observation, seen.nowNanos()).hasLasted(durationNanos, seen.nowNanos()) ? decision
				: new Decision(decision.rule(), new Action.Defer(observation));
	}

	/**
	 * Return the ID of the latest group that this process has been in or has seen.
	 */
	public @Nullable UUID groupId() {
		return this.known.groupId();
	}

	/**
	 * Return how long to wait for an answer once an address has accepted the connection.
	 * The timeout doubles after each round that had a slow probe and found no group.
	 */
	public Duration probeTimeout() {
		return this.contacts.probeTimeout();
	}

	public @Nullable UUID plan() {
		return this.formation.plan();
	}

}
