/**
 * The invariants that are checked after each step of a replica.
 */
@NullMarked
package dev.viewstamped.simulator.check;

import org.jspecify.annotations.NullMarked;
