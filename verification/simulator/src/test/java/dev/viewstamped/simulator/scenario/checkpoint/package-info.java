/**
 * Scenarios of checkpoints and of the retention of the log.
 */
@NullMarked
package dev.viewstamped.simulator.scenario.checkpoint;

import org.jspecify.annotations.NullMarked;
