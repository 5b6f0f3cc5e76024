package dev.viewstamped.internal.io.runtime;

/**
 * Result of an operator's request that a diverged replica discard its state and recover
 * from the others: whether the repair has begun and, if not, why.
 *
 * @param begun whether a repair has begun
 * @param message what was begun, or why nothing was
 */
public record RepairResult(boolean begun, String message) {

}
