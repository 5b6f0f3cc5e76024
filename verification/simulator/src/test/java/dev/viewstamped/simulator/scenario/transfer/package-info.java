/**
 * Scenarios of state transfer.
 */
@NullMarked
package dev.viewstamped.simulator.scenario.transfer;

import org.jspecify.annotations.NullMarked;
