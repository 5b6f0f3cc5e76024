/**
 * Scenarios of reconfigurations and of rolling upgrades.
 */
@NullMarked
package dev.viewstamped.simulator.scenario.epoch;

import org.jspecify.annotations.NullMarked;
