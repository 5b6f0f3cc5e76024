/**
 * Scenarios of reads and leases.
 */
@NullMarked
package dev.viewstamped.simulator.scenario.read;

import org.jspecify.annotations.NullMarked;
