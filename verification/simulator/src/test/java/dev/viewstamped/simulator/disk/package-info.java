/**
 * The simulated disks, and their faults.
 */
@NullMarked
package dev.viewstamped.simulator.disk;

import org.jspecify.annotations.NullMarked;
