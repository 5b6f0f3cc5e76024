package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.Scope;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.internal.support.OversizedChangesException;
import org.jspecify.annotations.Nullable;

/**
 * The locks that a command holds in other groups while its handler runs. Once the handler
 * has returned, the log alone decides whether the command commits.
 */
public interface Transaction {

	/** The transaction of a command that holds no lock in another group. */
	Transaction LOCAL = new LocalTransaction();

	/**
	 * Return whether the handler may block to read map entries from another group, and so
	 * must not run on the event loop. That is the case if a group did not send all
	 * entries of a partition when it granted the lock.
	 */
	boolean mayFetch();

	/**
	 * Return what the handler may access, and through which units of work.
	 * @param footprint what the command has declared
	 * @param local the command's own unit of work
	 */
	Scope scopeOf(Footprint footprint, UnitOfWork local);

	/**
	 * Return the quota of the group that owns a declared partition.
	 * @return the quota, or {@code null} if the partition is local
	 */
	@Nullable StateQuota quotaOf(Partition partition, StateLayout layout);

	/**
	 * Return the "try again" reply that replaces the handler's result if reading from
	 * another group has failed, or if a state quota has no space for the changes yet.
	 * @return the reply, or {@code null} if the handler's result is valid
	 */
	@Nullable Deferral deferral();

	/**
	 * Collect the changes in all groups, once the handler has returned.
	 * @param record the command's log entry, which receives the local changes
	 * @throws OversizedChangesException if the command may span groups, and its changes
	 * exceed the limit of {@link ChangesSize}
	 */
	void collect(Footprint footprint, UnitOfWork local, WriteSetWriter record);

	/**
	 * Add the commit decision for each other group that has changes to the command's log
	 * entry. The transaction commits when that log entry commits. If {@link #deferral()}
	 * returns a value after this call, the caller must discard the log entry instead.
	 * @param record the command's log entry
	 * @throws RuntimeException if another group could not apply its changes
	 */
	void decide(WriteSetWriter record, StateQuota quota);

	/**
	 * Called on the loop when the command's entry has been appended, whatever its
	 * outcome.
	 */
	void appended(long opNumber);

}
