package dev.viewstamped.internal.handler.execution;

import java.util.BitSet;
import java.util.UUID;
import java.util.function.Function;

import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.StateView;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.SpeculativeState;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.Tree;
import org.jspecify.annotations.Nullable;

/**
 * The hooks through which the {@link ServiceStateMachine} supports several groups. The
 * default methods describe a single group. All methods are called on the loop, unless
 * they say otherwise.
 */
public interface Transactions {

	/** The implementation for an application that has only one group. */
	Transactions NONE = new Transactions() {
	};

	/** The name prefix of the commands and queries that groups send each other. */
	String PREFIX = "vr.group.";

	/** The tree that lists the groups, once the application has had more than one. */
	String DIRECTORY = PREFIX + "directory";

	/** The command name of log entries that add or remove the data of a moving slot. */
	String MOVED_ENTRIES = PREFIX + "move";

	/**
	 * Return what to add to op-numbers, so that IDs which derive from them differ between
	 * groups. May be called on any thread.
	 */
	default long opNumberOffset() {
		return 0;
	}

	/**
	 * Return the quota without the space that transactions in progress temporarily occupy
	 * or reserve. May be called on any thread.
	 * @param state returns a tree of the state to which the quota belongs
	 */
	default StateQuota settled(StateQuota quota, Function<String, Tree> state) {
		return quota;
	}

	/**
	 * Return whether a state is that of group 0, and no other group has ever registered.
	 */
	default boolean isAlone(Function<String, Tree> state) {
		return true;
	}

	/**
	 * Return whether a name is that of a command or query from another group.
	 */
	default boolean handles(@Nullable String name) {
		return false;
	}

	/**
	 * Return whether the named command is one that groups send each other, other than a
	 * request for new partition locks. Such commands let work in progress finish.
	 */
	default boolean isEssential(String name) {
		return false;
	}

	/**
	 * Execute a command that another group has sent.
	 * @param head the state including all uncommitted log entries
	 * @return the payload of the log entry, or the signal to wait for
	 */
	default HandlerResult execute(String name, byte[] command, Invocation invocation, SpeculativeState head,
			StateQuota quota) {
		throw new IllegalStateException("No handler for the command '%s'".formatted(name));
	}

	/**
	 * Answer a query that another group has sent.
	 */
	default HandlerResult answer(String name, byte[] query, StateView applied) {
		throw new IllegalStateException("No handler for the query '%s'".formatted(name));
	}

	/**
	 * Decide whether a command of the application can run. If it can, it is executed
	 * next.
	 * @param claim the command's request for the partitions that it declares
	 * @param head the state including all uncommitted log entries
	 */
	default Admission admit(Claim claim, SpeculativeState head) {
		return Admission.LOCAL;
	}

	/**
	 * Decide whether a query of the application can run.
	 * @param footprint what the query declares
	 * @param groupId the ID that the caller expects this group to have, if any
	 * @param slots the slots that a part of {@code queryAll} asks for, or {@code null}.
	 * Those that this group does not own are cleared
	 * @param applied the applied state
	 * @param sinceOpNumber the query waits only for partition locks that were taken at or
	 * before this op-number
	 * @return the decision, which never has a transaction
	 */
	default Admission admit(Footprint footprint, @Nullable UUID groupId, @Nullable BitSet slots, StateView applied,
			long sinceOpNumber) {
		return Admission.LOCAL;
	}

	/**
	 * Reserve the partitions that a background job is waiting for, so that the job gets
	 * their locks next. This replaces the job's earlier request.
	 * @param claim the job's request for the partitions
	 * @param head the state including all uncommitted log entries
	 */
	default void reserve(Claim claim, SpeculativeState head) {
	}

	/**
	 * Called after each applied log entry, up to and including the entry of the last
	 * {@link Transaction} that this replica has coordinated.
	 */
	default void applied(long opNumber) {
	}

	/**
	 * Discard in-memory state that the log does not back, because a new view starts or
	 * the state was replaced.
	 */
	default void reset() {
	}

	/**
	 * A command's request for access to the partitions or global state that it declares.
	 *
	 * @param key identifies the command each time it asks
	 * @param command the name of the command
	 * @param footprint what it declares
	 * @param groupId the ID that the caller expects this group to have, if any
	 * @param sinceNanos when the call first asked. Older calls get a lock first
	 * @param nowNanos the replicated time, in nanoseconds since the Unix epoch
	 * @param late whether the caller cannot wait any longer
	 */
	record Claim(Object key, String command, Footprint footprint, @Nullable UUID groupId, long sinceNanos,
			long nowNanos, boolean late) {

	}

}
