package dev.viewstamped.internal.service.template;

import java.util.UUID;
import java.util.function.Supplier;

import dev.viewstamped.QueryResult;
import org.jspecify.annotations.Nullable;

/**
 * Client-side answer to a query: its lazily decoded result, with the op-number and causal
 * read token of the state that it was read from.
 *
 * @param groupId the group
 * @param opNumber the last op-number in the state
 * @param value what the handler returned, still to be read, or what it threw
 * @param token the token of whoever has seen the state
 */
record QueryResponse(UUID groupId, long opNumber, Supplier<@Nullable Object> value, Supplier<String> token) {

	/**
	 * The result for whoever asked. The class of the query says what type it has.
	 */
	@SuppressWarnings({ "unchecked", "NullAway" })
	<R> QueryResult<R> result() {
		return new QueryResult<>((R) this.value.get(), this.opNumber, this.token.get());
	}

}
