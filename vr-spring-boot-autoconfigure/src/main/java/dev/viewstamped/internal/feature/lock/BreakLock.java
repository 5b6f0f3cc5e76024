package dev.viewstamped.internal.feature.lock;

import dev.viewstamped.Command;

/**
 * Command by which an operator force-releases a distributed lock. The answer is whether
 * that was done.
 *
 * @param lock the lock's name
 * @param fencingNumber that of the holder, so that nobody else loses it
 */
public record BreakLock(String lock, long fencingNumber) implements Command<Boolean> {

}
