package dev.viewstamped.internal.protocol.replica.options;

import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import org.jspecify.annotations.Nullable;

/**
 * The settings that differ between the incarnations of a replica in one process: its
 * identity, and the group that it starts in.
 *
 * @param memberId the member ID
 * @param processId the process ID, a random 128-bit value that changes with each start
 * @param configuration the initial configuration, which is either the first one or that
 * of the located group
 * @param mayBootstrap whether the replica may bootstrap a new group if no member has
 * state
 * @param bootstrapDelayNanos how long the replica listens for peers that know of an
 * existing group before it bootstraps. Must exceed the time that those peers need to
 * connect.
 * @param located the group location discovered before this incarnation started. The
 * replica recovers as a member of that group or follows it as a standby. If {@code null},
 * it bootstraps or recovers with the members of the first configuration.
 */
public record StartOptions(int memberId, UUID processId, Configuration configuration, boolean mayBootstrap,
		long bootstrapDelayNanos, @Nullable GroupLocation located) {

	public StartOptions {
		boolean standby = located != null && located.membership().standby(memberId) != null;
		// A replica that resumes from its disk may have no vote
		if ((mayBootstrap || located != null) && !standby && !configuration.contains(memberId)) {
			throw new IllegalArgumentException("Member " + memberId + " is not in " + configuration.members());
		}
	}

	/**
	 * Create settings for an incarnation that bootstraps or recovers with the given
	 * members, or resumes from the state on its disk.
	 */
	public StartOptions(int memberId, UUID processId, Configuration configuration, boolean mayBootstrap) {
		this(memberId, processId, configuration, mayBootstrap, 0, null);
	}

	/**
	 * Return settings for an incarnation in a located group. That incarnation never
	 * bootstraps a new group.
	 * @param id the ID of the member or standby in that group
	 */
	public StartOptions inGroup(GroupLocation location, int id, UUID newProcessId) {
		return new StartOptions(id, newProcessId, location.membership().configuration(), false,
				this.bootstrapDelayNanos, location);
	}

	/**
	 * Return settings for the next incarnation, after the replica has discarded its
	 * state. That incarnation never bootstraps a new group.
	 */
	public StartOptions next(UUID newProcessId) {
		return new StartOptions(this.memberId, newProcessId, this.configuration, false, this.bootstrapDelayNanos,
				this.located);
	}

	public StartOptions withBootstrapDelay(long delayNanos) {
		return new StartOptions(this.memberId, this.processId, this.configuration, this.mayBootstrap, delayNanos,
				this.located);
	}

}
