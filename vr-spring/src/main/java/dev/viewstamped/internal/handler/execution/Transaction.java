package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import org.jspecify.annotations.Nullable;

/**
 * The locks that a command holds in other groups while its handler runs. Once the handler
 * has returned, the log alone decides whether the command commits.
 */
public interface Transaction {

	/**
	 * Return whether the handler may have to fetch entries, and so must not run on the
	 * loop.
	 * @return {@code true} if a participant has left entries out of its reply
	 */
	boolean mayFetch();

	/**
	 * Return the unit of work for a partition of another group.
	 * @param partition a partition that the command has declared
	 * @param local the command's own unit of work
	 * @return the unit of work, or {@code null} if the partition is local
	 */
	@Nullable UnitOfWork workOf(Partition partition, UnitOfWork local);

	/**
	 * Return the quota of the group that owns a declared partition.
	 * @return the quota, or {@code null} if the partition is local
	 */
	@Nullable StateQuota quotaOf(Partition partition, StateLayout layout);

	/**
	 * Return the deferral that replaces the handler's result if a fetch from another
	 * group has failed, or if a quota has no space for the changes yet.
	 * @return the deferral, or {@code null} if the handler's result stands
	 */
	@Nullable Deferral deferral();

	/**
	 * Collect the changes in other groups, once the handler has returned.
	 * @param localBytes the {@link ChangesSize} of the local changes
	 * @return the size of all changes
	 */
	long collect(long localBytes);

	/**
	 * Add a decision record for each participant that has changes. The commit of the
	 * entry is the commit point of the transaction, unless there is a {@link #deferral()}
	 * afterwards.
	 * @param record the command's entry
	 * @param quota the local quota
	 * @throws RuntimeException if a participant could not apply its changes
	 */
	void decide(WriteSetWriter record, StateQuota quota);

	/**
	 * Called on the loop when the command's entry has been appended, whatever its
	 * outcome.
	 */
	void appended(long opNumber);

}
