package dev.viewstamped.internal.storage;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * Queue of a replica's pending disk writes, which the storage thread takes in batches for
 * group commit. Supports one producer thread and one consumer thread.
 * <p>
 * The queue is <em>abandoned</em> if it grows too long, or if the files are lost. It then
 * drops all tasks until a {@link Rewrite} takes their place.
 */
final class StorageQueue {

	private static final int RECORD_BYTES = 128;

	private final Deque<Task> tasks = new ArrayDeque<>();

	/** For each task, the commit-number of the log before it. */
	private final Deque<Long> commitNumbersBefore = new ArrayDeque<>();

	private final long maxBacklogBytes;

	/** The size of the queued tasks, except for those that replace the log. */
	private long backlogBytes;

	private boolean abandoned;

	/** The sequence number of the latest {@link Rewrite} task. */
	private long rewriteSequence;

	private long added;

	private long taken;

	private long requested;

	private boolean working;

	private long commitNumber;

	StorageQueue(long maxBacklogBytes) {
		this.maxBacklogBytes = maxBacklogBytes;
	}

	/**
	 * A storage operation that the replica requested.
	 */
	sealed interface Task {

		/**
		 * Return the approximate number of bytes that this task needs in the journal.
		 */
		long bytes();

		/**
		 * Return whether the replica waits for this task, which then has a sequence
		 * number.
		 * @return {@code false} for a task that only the storage itself needs
		 */
		default boolean isAwaited() {
			return switch (this) {
				case Append _, Persist _, Replace _, Rewrite _ -> true;
				case Offer _, Commit _ -> false;
			};
		}

		/**
		 * Return the state with which this task replaces all files, if it does.
		 */
		default @Nullable Replace wholeState() {
			return switch (this) {
				case Rewrite(var state) -> state;
				case Replace replace -> (replace.checkpoint() != null) ? replace : null;
				case Append _, Persist _, Offer _, Commit _ -> null;
			};
		}

	}

	record Append(Entry entry) implements Task {

		@Override
		public long bytes() {
			return (long) RECORD_BYTES + this.entry.payload().length;
		}

	}

	record Persist(PersistentState persistentState) implements Task {

		@Override
		public long bytes() {
			return (long) RECORD_BYTES * (2 + this.persistentState.configuration().size());
		}

	}

	/**
	 * Replaces a suffix of the log, or the whole log if a checkpoint is given.
	 */
	record Replace(long keep, @Nullable Checkpoint checkpoint, List<Entry> suffix,
			PersistentState persistentState) implements Task {

		Replace {
			suffix = List.copyOf(suffix);
		}

		@Override
		public long bytes() {
			long bytes = (long) RECORD_BYTES * (4 + this.persistentState.configuration().size());
			for (Entry entry : this.suffix) {
				bytes += RECORD_BYTES + entry.payload().length;
			}
			return bytes;
		}

	}

	/**
	 * Task that writes the whole state again, which supersedes all earlier tasks.
	 */
	record Rewrite(Replace state) implements Task {

		@Override
		public long bytes() {
			return this.state.bytes();
		}

	}

	/**
	 * Offers a checkpoint to be written in the background. The replica does not wait for
	 * it to become durable.
	 *
	 * @param purges whether the obsolete bytes in all files are erased along with it
	 */
	record Offer(Checkpoint checkpoint, boolean purges) implements Task {

		@Override
		public long bytes() {
			return 0;
		}

	}

	/**
	 * Task that forces a write of the commit-number when there is no entry to write. The
	 * replica does not wait for it to become durable.
	 */
	record Commit() implements Task {

		@Override
		public long bytes() {
			return RECORD_BYTES;
		}

	}

	/**
	 * The tasks that are written with a single sync.
	 *
	 * @param tasks the tasks, in order
	 * @param bytes the approximate journal space that the tasks need
	 * @param upTo the sequence number of the last task
	 * @param commitNumber a commit-number that is valid for the log after these tasks
	 */
	record Batch(List<Task> tasks, long bytes, long upTo, long commitNumber) {

		/**
		 * Return the state with which this batch replaces all files, if it does. Such a
		 * task is alone in its batch.
		 */
		@Nullable Replace wholeState() {
			return this.tasks.isEmpty() ? null : this.tasks.getFirst().wholeState();
		}

	}

	synchronized void add(Task task) {
		if (task.isAwaited()) {
			this.added++;
		}
		if (task instanceof Rewrite) {
			this.abandoned = false;
			this.rewriteSequence = this.added;
		}
		else if (this.backlogBytes > this.maxBacklogBytes) {
			abandon();
		}
		if (!this.abandoned) {
			this.tasks.add(task);
			this.commitNumbersBefore.add(this.commitNumber);
			this.backlogBytes += backlogBytes(task);
		}
	}

	/**
	 * Return how many bytes a task counts towards the backlog limit, which detects a slow
	 * disk. A task that replaces the log counts as one small record, because its size
	 * says nothing about the speed of the disk.
	 */
	private static long backlogBytes(Task task) {
		return (task instanceof Replace || task instanceof Rewrite) ? RECORD_BYTES : task.bytes();
	}

	/**
	 * Drop the queued tasks, and all further ones up to the next rewrite.
	 */
	synchronized void abandon() {
		this.abandoned = true;
		this.tasks.clear();
		this.commitNumbersBefore.clear();
		this.backlogBytes = 0;
	}

	synchronized boolean isAbandoned() {
		return this.abandoned;
	}

	/**
	 * Return whether the whole state should be written now, because the queue has dropped
	 * tasks and the disk has finished the last batch.
	 */
	synchronized boolean needsRewrite() {
		return this.abandoned && !this.working;
	}

	/**
	 * Set the commit-number of the log that results from all tasks added so far.
	 */
	synchronized void commit(long newCommitNumber) {
		this.commitNumber = newCommitNumber;
	}

	/**
	 * Return the sequence number of the last queued task that the replica waits for.
	 */
	synchronized long added() {
		return this.added;
	}

	/**
	 * Request that all tasks added so far be written.
	 * @return whether the caller must start the worker
	 */
	synchronized boolean requestWrite() {
		this.requested = this.added;
		boolean mustStart = !this.working && !this.tasks.isEmpty();
		this.working |= mustStart;
		return mustStart;
	}

	/**
	 * Take the next batch.
	 * @param maxBytes the approximate maximum size of the batch in the journal
	 */
	synchronized Batch take(long maxBytes) {
		List<Task> batch = new ArrayList<>();
		long bytes = 0;
		Task next = this.tasks.peek();
		while (next != null && (batch.isEmpty() || (bytes + next.bytes() <= maxBytes && next.wholeState() == null
				&& batch.getFirst().wholeState() == null))) {
			batch.add(next);
			bytes += next.bytes();
			this.backlogBytes -= backlogBytes(next);
			if (next instanceof Rewrite) {
				this.taken = this.rewriteSequence;
			}
			else if (next.isAwaited()) {
				this.taken++;
			}
			this.tasks.remove();
			this.commitNumbersBefore.remove();
			next = this.tasks.peek();
		}
		// Use the latest commit-number only if this batch empties the queue. A task still
		// in the queue may replace log entries, and the old ones must not be recorded as
		// committed. The number still advances during a backlog, because a restart
		// keeps all entries after it in the heap
		long committed = (next == null) ? this.commitNumber : this.commitNumbersBefore.getFirst();
		return new Batch(batch, bytes, this.taken, committed);
	}

	/**
	 * Record that a batch has been written.
	 * @return whether another batch must be written immediately
	 */
	synchronized boolean next() {
		Task first = this.tasks.peek();
		this.working = first != null && (this.requested > this.taken || !first.isAwaited());
		return this.working;
	}

}
