/**
 * Scenarios of bootstrap, restore, restart from disk and recovery.
 */
@NullMarked
package dev.viewstamped.simulator.scenario.startup;

import org.jspecify.annotations.NullMarked;
