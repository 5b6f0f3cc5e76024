package dev.viewstamped;

import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/**
 * The result of a committed command.
 *
 * @param value the handler's return value
 * @param viewstamp the identity of the command's log entry
 * @param token an opaque token that identifies the state after the command, for use in
 * {@link ReadOptions#causalAfter causal reads}
 * @param <R> the value type
 */
public record CommandResult<R extends @Nullable Object>(R value, Viewstamp viewstamp, String token) {

	/**
	 * Return the handler's return value. Its nullness is unspecified, for the reason
	 * given in {@link VrOperations}.
	 * @return the value
	 */
	@Override
	@NullUnmarked
	public R value() {
		return this.value;
	}

}
