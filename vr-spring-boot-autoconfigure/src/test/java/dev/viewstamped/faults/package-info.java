/**
 * Fault-injection tests for multi-process groups. The processes are killed, paused and
 * partitioned while they use locks, jobs and timers, or are flooded with requests. These
 * tests are not part of the default build. Run them with {@code mvn -Plocks verify} and
 * {@code mvn -Pquota verify}.
 */
@NullMarked
package dev.viewstamped.faults;

import org.jspecify.annotations.NullMarked;
