/**
 * A simulated platform, the instances on it, and the checks of their group.
 */
@NullMarked
package dev.viewstamped.simulator.autopilot.fleet;

import org.jspecify.annotations.NullMarked;
