package dev.viewstamped;

import org.jspecify.annotations.Nullable;

/**
 * A request to change the replicated state. The primary executes the command with the
 * matching {@link ReplicatedCommand} method, and every replica applies the resulting
 * changes exactly once. Implementations are value objects, typically records, that
 * Jackson can serialize and deserialize.
 *
 * @param <R> the result type
 */
@SuppressWarnings("unused")
public interface Command<R extends @Nullable Object> {

}
