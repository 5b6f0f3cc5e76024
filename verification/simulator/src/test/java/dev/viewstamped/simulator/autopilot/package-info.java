/**
 * Runs in which instances come and go, and the group manages its own members.
 */
@NullMarked
package dev.viewstamped.simulator.autopilot;

import org.jspecify.annotations.NullMarked;
