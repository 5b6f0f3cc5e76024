package dev.viewstamped;

import org.jspecify.annotations.Nullable;

/**
 * A read-only request, which a single replica serves from the replicated state.
 * Implementations are value objects, typically records, that Jackson can serialize and
 * deserialize.
 *
 * @param <R> the result type
 */
@SuppressWarnings("unused")
public interface Query<R extends @Nullable Object> {

}
