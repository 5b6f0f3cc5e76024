/**
 * Scenarios of view changes and of leadership transfers.
 */
@NullMarked
package dev.viewstamped.simulator.scenario.view;

import org.jspecify.annotations.NullMarked;
