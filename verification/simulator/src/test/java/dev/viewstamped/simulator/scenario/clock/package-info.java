/**
 * Scenarios with faulty clocks.
 */
@NullMarked
package dev.viewstamped.simulator.scenario.clock;

import org.jspecify.annotations.NullMarked;
