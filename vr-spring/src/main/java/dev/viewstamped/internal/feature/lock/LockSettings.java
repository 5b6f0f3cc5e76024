package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * The settings of this process's locks.
 *
 * @param lease how long the group retains the locks of a process that does not renew them
 * @param process supplies the name under which operators see this process
 * @param stopTimeout how long to wait on shutdown for locks that are in use
 */
public record LockSettings(Duration lease, Supplier<String> process, Duration stopTimeout) {
}
