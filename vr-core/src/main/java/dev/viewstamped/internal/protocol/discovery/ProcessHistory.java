package dev.viewstamped.internal.protocol.discovery;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.GroupAncestry;
import org.jspecify.annotations.Nullable;

/**
 * The facts about a process's own past that limit which groups it may form or join.
 *
 * @param installation the fully qualified DNS name that identifies its deployment, or an
 * empty string. It no longer changes once the process has had state
 * @param resolved whether a lookup has succeeded. Until then, the process cannot tell its
 * own deployment from another that has taken over an address
 * @param hadState whether the process or its disk has ever had state
 * @param refuses whether it refuses to form a new group
 * @param storedGroup the group whose state, intact or damaged, is in its directory
 */
public record ProcessHistory(String installation, boolean resolved, boolean hadState, boolean refuses,
		@Nullable UUID storedGroup) {

	public static final ProcessHistory EMPTY = new ProcessHistory("", false, false, false, null);

	/**
	 * Return whether a probe names an installation, and this process has yet to learn
	 * whether that is its own.
	 */
	public boolean cannotPlace(Probe probe) {
		return !this.resolved && this.installation.isEmpty() && !probe.installation().isEmpty();
	}

	/**
	 * Return whether a group may replace the state in the directory without an operator.
	 */
	public boolean mayJoin(UUID groupId, GroupAncestry ancestry) {
		return this.storedGroup == null || this.storedGroup.equals(groupId)
				|| ancestry.predecessors().contains(this.storedGroup);
	}

	ProcessHistory afterLookup(String name) {
		return (!name.isEmpty() && (this.installation.isEmpty() || !this.hadState))
				? new ProcessHistory(name, this.resolved, this.hadState, this.refuses, this.storedGroup) : this;
	}

	ProcessHistory after(Observations seen) {
		boolean isResolved = this.resolved || seen.round().lookupProblem() == null;
		boolean continues = seen.settings().continues();
		if (seen.local().group() != null) {
			return new ProcessHistory(this.installation, isResolved, true, !continues, this.storedGroup);
		}
		boolean forbidden = !seen.mayBootstrap() && seen.round().runningGroups().isEmpty();
		return new ProcessHistory(this.installation, isResolved, this.hadState,
				(this.hadState && !continues) || forbidden, this.storedGroup);
	}

}
