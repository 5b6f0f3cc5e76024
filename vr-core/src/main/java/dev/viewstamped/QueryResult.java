package dev.viewstamped;

import org.jspecify.annotations.NullUnmarked;
import org.jspecify.annotations.Nullable;

/**
 * The result of a query or read.
 *
 * @param value the return value of the handler or read
 * @param opNumber the op-number of the last command that the responding replica had
 * applied
 * @param token an opaque token that identifies the state the query saw, for use in
 * {@link ReadOptions#causalAfter causal reads}
 * @param <R> the value type
 */
public record QueryResult<R extends @Nullable Object>(R value, long opNumber, String token) {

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
