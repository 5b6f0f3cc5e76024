/**
 * A deterministic simulator that runs an entire group in one thread. It surrounds the
 * production replica and client classes with a simulated network, time, faults, clients
 * and checkers. Each seed determines one run.
 */
@NullMarked
package dev.viewstamped.simulator;

import org.jspecify.annotations.NullMarked;
