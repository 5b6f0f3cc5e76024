/**
 * Fault-injection tests for multi-process groups. The processes are killed, paused and
 * partitioned while they use locks, jobs and timers, are flooded with requests, or are
 * replaced by another release. These tests are not part of the default build. Run them
 * with {@code mvn -Plocks verify}, {@code mvn -Pquota verify} and
 * {@code mvn -Pdeployment verify}.
 */
@NullMarked
package dev.viewstamped.faults;

import org.jspecify.annotations.NullMarked;
