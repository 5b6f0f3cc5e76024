/**
 * Groups in processes of their own, which are killed, stopped and cut off while they use
 * locks, jobs and timers, or are flooded. Not part of the default build:
 * {@code mvn -Plocks verify} and {@code mvn -Pquota verify}.
 */
@NullMarked
package dev.viewstamped.faults;

import org.jspecify.annotations.NullMarked;
