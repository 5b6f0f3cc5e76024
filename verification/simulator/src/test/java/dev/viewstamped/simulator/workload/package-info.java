/**
 * The simulated applications and their clients.
 */
@NullMarked
package dev.viewstamped.simulator.workload;

import org.jspecify.annotations.NullMarked;
