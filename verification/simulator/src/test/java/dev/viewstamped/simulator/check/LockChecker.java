package dev.viewstamped.simulator.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.internal.feature.lock.LockUser;
import dev.viewstamped.simulator.process.SimulatedReplica;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks that no two processes believe that they hold the same lock, and that each grant
 * has a higher fencing token than the previous one.
 */
public final class LockChecker {

	private final Map<String, Grant> latest = new HashMap<>();

	private final List<Holder> holders = new ArrayList<>();

	/**
	 * Register a process that uses locks.
	 */
	public void add(Holder holder) {
		this.holders.add(holder);
	}

	/**
	 * Return whether no running process holds or requests a lock.
	 */
	public boolean areFree() {
		this.holders.removeIf((holder) -> !holder.isAlive());
		return this.holders.stream().allMatch((holder) -> holder.process.isPaused() || holder.user.isIdle());
	}

	/**
	 * Return whether a process believes that it holds a lock.
	 */
	public boolean isHeldBy(SimulatedReplica process) {
		return this.latest.values()
			.stream()
			.anyMatch((grant) -> grant.holder.process == process && grant.holder.user.holds(grant.fencingToken));
	}

	/**
	 * Record that a process learned that it holds a lock.
	 */
	public void granted(UUID groupId, String lock, long fencingToken, Holder holder) {
		@Nullable Grant before = this.latest.put(groupId + lock, new Grant(fencingToken, holder));
		if (before != null) {
			check(fencingToken > before.fencingToken, "S19-FENCING",
					"'%s' was granted with fencing token %d after token %d", lock, fencingToken, before.fencingToken);
			check(!before.holder.isAlive() || !before.holder.user.holds(before.fencingToken), "S19-ONE-HOLDER",
					"'%s' was granted with token %d to member %d while member %d still holds it with token %d", lock,
					fencingToken, holder.process.memberId(), before.holder.process.memberId(), before.fencingToken);
		}
	}

	/**
	 * A process that uses locks.
	 */
	public record Holder(SimulatedReplica process, int incarnation, LockUser user) {

		private boolean isAlive() {
			return this.process.isUp() && this.process.incarnation() == this.incarnation;
		}

	}

	private record Grant(long fencingToken, Holder holder) {

	}

}
