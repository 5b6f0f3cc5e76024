package dev.viewstamped.internal.shard.member;

import java.util.List;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The group of the local replica. All methods may be called on any thread, unless they
 * say otherwise.
 */
public interface LocalShard {

	/**
	 * Return the number of the group, which is the value of {@code vr.groups.number}.
	 */
	int number();

	/**
	 * Return the ID of the group, or {@code null} if it is not known yet.
	 */
	@Nullable UUID id();

	/**
	 * Return whether the local replica was the primary a moment ago. Safety never depends
	 * on the answer.
	 */
	boolean isPrimary();

	/**
	 * Return the addresses at which other processes can reach the current members.
	 */
	List<String> addresses();

	/**
	 * Run a task on the replica's loop, after the current task. The task may be dropped
	 * if the replica stops or discards its state.
	 */
	void execute(Runnable task);

	/**
	 * Stop the replica, because its group number is registered to a different group. Must
	 * be called on the loop.
	 * @param reason the message for the operator
	 */
	void stop(String reason);

}
