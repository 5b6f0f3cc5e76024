package dev.viewstamped;

import org.jspecify.annotations.Nullable;

/**
 * A client request that changes the replicated state. It is executed once, by its
 * {@link ReplicatedCommand} method, and all replicas keep what that has changed.
 * Implementations are values (records, as a rule) that Jackson can write and read.
 *
 * @param <R> the type of the result
 */
@SuppressWarnings("unused")
public interface Command<R extends @Nullable Object> {

}
