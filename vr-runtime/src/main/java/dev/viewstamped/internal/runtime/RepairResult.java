package dev.viewstamped.internal.runtime;

/**
 * Result of an operator's request that a diverged replica discard its state and recover
 * from the other members.
 *
 * @param started whether the repair has started
 * @param message a description of the repair, or the reason why it did not start
 */
public record RepairResult(boolean started, String message) {

}
