package dev.viewstamped.simulator.check;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by a checker when a property of the protocol does not hold.
 */
@SuppressWarnings("serial")
public final class InvariantViolation extends AssertionError {

	private final String invariant;

	public InvariantViolation(String invariant, String detail) {
		super(invariant + ": " + detail);
		this.invariant = invariant;
	}

	/**
	 * Return the name of the violated property.
	 * @return the name, in upper case
	 */
	public String invariant() {
		return this.invariant;
	}

	public static void check(boolean holds, String invariant, String detail, @Nullable Object... arguments) {
		if (!holds) {
			throw new InvariantViolation(invariant, String.format(detail, arguments));
		}
	}

}
