package dev.viewstamped;

import org.jspecify.annotations.Nullable;

/**
 * A read-only client request, which one replica answers from the replicated state.
 * Implementations are values (records, as a rule) that Jackson can write and read.
 *
 * @param <R> the type of the result
 */
@SuppressWarnings("unused")
public interface Query<R extends @Nullable Object> {

}
