package dev.viewstamped.internal.protocol.state;

import java.util.ArrayDeque;
import java.util.Deque;

import org.jspecify.annotations.Nullable;

/**
 * The primary's speculative state, on which it executes commands: the result of its whole
 * log, including uncommitted entries. Beside it stands the applied state, which has
 * committed entries only and which all else reads. The two share their pages; both change
 * by nothing but the entries, in the same order.
 */
public final class SpeculativeState {

	/** What both have changed is there twice, so begin anew after so many bytes. */
	private static final long MOST_BYTES_APART = 4 * 1024 * 1024;

	private final StateMaps applied;

	private final @Nullable ChangeObserver observer;

	private final Deque<Appended> pending = new ArrayDeque<>();

	private @Nullable StateMaps maps;

	private long bytesApart;

	/**
	 * Create the head of a log without entries that are not applied.
	 * @param applied the state that the applied entries lead to
	 */
	public SpeculativeState(StateMaps applied) {
		this(applied, null);
	}

	/**
	 * Create the head of a log without entries that are not applied.
	 * @param applied the state that the applied entries lead to
	 * @param observer told of each change of the applied state, if there is one
	 */
	public SpeculativeState(StateMaps applied, @Nullable ChangeObserver observer) {
		this.applied = applied;
		this.observer = observer;
	}

	/**
	 * The maps as the next command finds them. Only {@link #appended} changes them.
	 * @return the maps, until anything else is called here
	 */
	public StateMaps maps() {
		StateMaps present = this.maps;
		if (present == null) {
			present = new StateMaps();
			present.restore(this.applied.snapshot());
			for (Appended entry : this.pending) {
				entry.call.applyTo(present);
			}
			this.maps = present;
			this.bytesApart = 0;
		}
		return present;
	}

	/**
	 * An entry was appended to the log.
	 * @param opNumber its op-number
	 * @param payload what it carries: a {@link WriteSet}
	 */
	public void appended(long opNumber, byte[] payload) {
		WriteSet call = WriteSet.decode(payload);
		if (this.maps != null) {
			call.applyTo(this.maps);
			this.bytesApart += payload.length;
		}
		this.pending.addLast(new Appended(opNumber, call));
	}

	/**
	 * Apply an entry to the applied state. If it is not the next one of those that were
	 * appended, the log has become another one, and they are forgotten.
	 * @param opNumber its op-number
	 * @param payload what it carries
	 * @return the same, decoded
	 */
	public WriteSet apply(long opNumber, byte[] payload) {
		Appended next = this.pending.pollFirst();
		if (next != null && (next.opNumber != opNumber || !next.call.isDecodedFrom(payload))) {
			forget();
			next = null;
		}
		WriteSet call = (next != null) ? next.call : WriteSet.decode(payload);
		call.applyTo(this.applied, this.observer);
		if (this.bytesApart > MOST_BYTES_APART) {
			this.maps = null;
		}
		return call;
	}

	/**
	 * Forget all that was appended and is not applied.
	 */
	public void forget() {
		this.pending.clear();
		this.maps = null;
	}

	private record Appended(long opNumber, WriteSet call) {

	}

}
