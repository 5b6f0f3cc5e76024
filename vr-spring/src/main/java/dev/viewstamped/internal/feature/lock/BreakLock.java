package dev.viewstamped.internal.feature.lock;

import dev.viewstamped.Command;
import dev.viewstamped.UsesGlobalState;

/**
 * Command with which an operator force-releases a distributed lock. Returns whether the
 * lock was released.
 *
 * @param lock the name of the lock
 * @param fencingToken the fencing token of the expected holder, so that a later holder is
 * not affected
 */
@UsesGlobalState
public record BreakLock(String lock, long fencingToken) implements Command<Boolean> {

}
