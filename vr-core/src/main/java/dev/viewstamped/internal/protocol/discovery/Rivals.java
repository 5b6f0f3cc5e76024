package dev.viewstamped.internal.protocol.discovery;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import dev.viewstamped.internal.protocol.replica.port.Condition;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the groups in whose favor this replica has stopped (yielded), and decides when
 * it may resume.
 */
final class Rivals {

	/** How long the other group must be silent before a replica that yielded resumes. */
	private static final long RESUME_NANOS = 60_000_000_000L;

	/** The other groups' addresses. They keep being probed, even if DNS omits them. */
	private final Set<String> addresses = new TreeSet<>();

	private final Debounce<Boolean> silence = new Debounce<>(RESUME_NANOS);

	Set<String> addresses() {
		return this.addresses;
	}

	void onRound(Round round, UUID ownId) {
		if (this.addresses.isEmpty()) {
			return;
		}
		List<GroupSummary> running = running(round, ownId);
		this.addresses.removeIf((it) -> !running.isEmpty() || !(round.result(it) instanceof ProbeResult.Unknown));
		running.forEach((other) -> this.addresses.addAll(other.addresses()));
	}

	/**
	 * Decide whether a replica that has yielded to another group resumes. It never does
	 * if a forced recovery has replaced its group, because the new group may have served
	 * requests.
	 * @return the decision, or {@code null} to keep waiting
	 */
	@Nullable Decision afterYield(Round round, Condition.Yielded yielded, long nowNanos) {
		UUID ownId = yielded.ownGroupId();
		if (yielded.reason() == Condition.Yielded.Reason.PREDECESSOR) {
			return null;
		}
		this.addresses.addAll(yielded.addresses());
		for (GroupSummary other : round.groups().values()) {
			if (other.succeeds(ownId)) {
				return new Decision.Yield(new Condition.Yielded(ownId, other.id(), round.addressesOf(other.id()),
						Condition.Yielded.Reason.PREDECESSOR));
			}
		}
		boolean silent = running(round, ownId).isEmpty();
		if (!this.silence.hasLasted(silent, nowNanos) || !silent) {
			return null;
		}
		this.silence.reset();
		return new Decision.Resume();
	}

	private static List<GroupSummary> running(Round round, UUID ownId) {
		return round.groups().values().stream().filter((it) -> !it.id().equals(ownId) && !it.stopped()).toList();
	}

}
