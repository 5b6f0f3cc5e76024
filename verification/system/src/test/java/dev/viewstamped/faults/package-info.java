/**
 * Fault-injection tests for multi-process groups. The processes are killed, paused and
 * partitioned while they use locks, jobs and timers, are flooded with requests, are
 * replaced by another release, or are restored from a backup. These tests are not part of
 * the default build. Run them with {@code mvn -Pprocesses verify}.
 */
@NullMarked
package dev.viewstamped.faults;

import org.jspecify.annotations.NullMarked;
