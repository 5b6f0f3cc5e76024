package dev.viewstamped.internal.protocol.discovery;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import dev.viewstamped.internal.protocol.replica.port.Condition;
import org.jspecify.annotations.Nullable;

/**
 * The other groups of the same name that a replica has met, and the decision when a
 * replica that has yielded to one of them resumes.
 */
final class Rivals {

	/** How long the other group must have been silent. */
	private static final long RESUME_NANOS = 60_000_000_000L;

	/** Their addresses, which DNS may not list. They are probed while they are silent. */
	private final Set<String> addresses = new TreeSet<>();

	private final Debounce<UUID> silence = new Debounce<>(RESUME_NANOS);

	Set<String> addresses() {
		return this.addresses;
	}

	void onRound(Round round, UUID ownId) {
		List<GroupSummary> running = running(round, ownId);
		this.addresses.removeIf((it) -> !running.isEmpty() || !(round.result(it) instanceof ProbeResult.Unknown));
		running.forEach((other) -> this.addresses.addAll(other.addresses()));
		if (!running.isEmpty()) {
			this.silence.reset();
		}
	}

	/**
	 * Decide for a replica that has yielded. A group that a recovery has replaced never
	 * resumes, because its successor may have served.
	 * @return the decision, or {@code null} to keep waiting
	 */
	@Nullable Decision afterYield(Round round, Condition.Yielded yielded, long nowNanos) {
		UUID ownId = yielded.ownGroupId();
		if (yielded.reason() == Condition.Yielded.Reason.PREDECESSOR) {
			return null;
		}
		for (GroupSummary other : round.groups().values()) {
			if (other.succeeds(ownId)) {
				return new Decision.Yield(new Condition.Yielded(ownId, other.id(), round.addressesOf(other.id()),
						Condition.Yielded.Reason.PREDECESSOR));
			}
		}
		return (running(round, ownId).isEmpty() && this.silence.hasLasted(ownId, nowNanos)) ? new Decision.Resume()
				: null;
	}

	private static List<GroupSummary> running(Round round, UUID ownId) {
		return round.groups().values().stream().filter((it) -> !it.id().equals(ownId) && !it.stopped()).toList();
	}

}
