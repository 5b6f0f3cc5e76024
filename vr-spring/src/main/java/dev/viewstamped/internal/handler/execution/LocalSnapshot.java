package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.ReadToken;
import dev.viewstamped.internal.map.StateView;

/**
 * A snapshot of the local replica's applied state, which any thread may read.
 *
 * @param view the state
 * @param token the position of the state in the log
 */
public record LocalSnapshot(StateView view, ReadToken token) {

}
