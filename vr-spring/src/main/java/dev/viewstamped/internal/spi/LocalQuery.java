package dev.viewstamped.internal.spi;

import dev.viewstamped.Query;
import org.jspecify.annotations.Nullable;

/**
 * A library query that runs locally if the process has a replica: a blocking caller
 * invokes the handler on its own thread, against a snapshot, without JSON. The handler
 * must therefore use nothing but the replicated maps.
 */
public interface LocalQuery<R extends @Nullable Object> extends Query<R> {

}
