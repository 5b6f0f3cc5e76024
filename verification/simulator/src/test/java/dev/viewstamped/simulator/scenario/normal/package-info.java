/**
 * Scenarios of normal operation and of client sessions.
 */
@NullMarked
package dev.viewstamped.simulator.scenario.normal;

import org.jspecify.annotations.NullMarked;
