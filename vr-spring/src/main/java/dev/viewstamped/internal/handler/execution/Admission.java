package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.internal.protocol.state.ChangeSignal;
import org.jspecify.annotations.Nullable;

/**
 * The decision whether a call can use its partitions now, must wait, or is deferred.
 *
 * @param signal what the call must wait for before it asks again, if anything
 * @param deferral the reply for a call that cannot run. A waiting query also has one,
 * which is sent if the wait times out
 * @param transaction the locks that the command holds in other groups
 */
public record Admission(@Nullable ChangeSignal signal, @Nullable Deferral deferral, Transaction transaction) {

	/** The call can run, and uses only the local state. */
	public static final Admission LOCAL = new Admission(null, null, Transaction.LOCAL);

	public static Admission after(ChangeSignal signal) {
		return new Admission(signal, null, Transaction.LOCAL);
	}

	public static Admission of(Deferral deferral) {
		return new Admission(null, deferral, Transaction.LOCAL);
	}

	public static Admission of(Transaction transaction) {
		return new Admission(null, null, transaction);
	}

	public boolean isGranted() {
		return this.signal == null && this.deferral == null;
	}

}
