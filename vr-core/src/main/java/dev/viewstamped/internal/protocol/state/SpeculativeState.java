package dev.viewstamped.internal.protocol.state;

import java.util.ArrayDeque;
import java.util.Deque;

import org.jspecify.annotations.Nullable;

/**
 * The primary's speculative state, against which it executes commands. It is the result
 * of the primary's whole log, including uncommitted entries. Everything else reads the
 * applied state, which contains only committed entries. The two states share pages, and
 * both change only through the same entries in the same order.
 */
public final class SpeculativeState {

	/**
	 * Pages that both states have changed exist twice, so the speculative state is
	 * rebuilt after this many bytes.
	 */
	private static final long MAX_DIVERGED_BYTES = 4 * 1024 * 1024;

	private final StateMaps applied;

	private final @Nullable ChangeObserver observer;

	private final Deque<Appended> pending = new ArrayDeque<>();

	private @Nullable StateMaps maps;

	private long divergedBytes;

	/**
	 * Create the speculative state of a log that has no unapplied entries.
	 */
	public SpeculativeState(StateMaps applied) {
		this(applied, null);
	}

	/**
	 * Create the speculative state of a log that has no unapplied entries.
	 * @param applied the applied state
	 * @param observer an optional observer of each change to the applied state
	 */
	public SpeculativeState(StateMaps applied, @Nullable ChangeObserver observer) {
		this.applied = applied;
		this.observer = observer;
	}

	/**
	 * Return the maps that the next command sees. Only {@link #appended} changes them.
	 * @return the maps, which are valid until another method of this class is called
	 */
	public StateMaps maps() {
		StateMaps current = this.maps;
		if (current == null) {
			current = new StateMaps(this.applied.layout());
			current.restore(this.applied.snapshot());
			for (Appended entry : this.pending) {
				entry.writeSet.applyTo(current);
			}
			this.maps = current;
			this.divergedBytes = 0;
		}
		return current;
	}

	/**
	 * Add the changes of an entry that was appended to the log.
	 * @param opNumber the op-number of the entry
	 * @param payload the payload of the entry, an encoded {@link WriteSet}
	 */
	public void appended(long opNumber, byte[] payload) {
		WriteSet writeSet = WriteSet.decode(payload);
		if (this.maps != null) {
			writeSet.applyTo(this.maps);
			this.divergedBytes += payload.length;
		}
		this.pending.addLast(new Appended(opNumber, writeSet));
	}

	/**
	 * Apply an entry to the applied state. If it is not the next appended entry, the log
	 * has been replaced, so all appended entries are discarded.
	 * @return the decoded payload
	 */
	public WriteSet apply(long opNumber, byte[] payload) {
		Appended next = this.pending.pollFirst();
		if (next != null && (next.opNumber != opNumber || !next.writeSet.isDecodedFrom(payload))) {
			forget();
			next = null;
		}
		WriteSet writeSet = (next != null) ? next.writeSet : WriteSet.decode(payload);
		writeSet.applyTo(this.applied, this.observer);
		if (this.divergedBytes > MAX_DIVERGED_BYTES) {
			this.maps = null;
		}
		return writeSet;
	}

	/**
	 * Discard all entries that were appended but not applied.
	 */
	public void forget() {
		this.pending.clear();
		this.maps = null;
	}

	private record Appended(long opNumber, WriteSet writeSet) {

	}

}
