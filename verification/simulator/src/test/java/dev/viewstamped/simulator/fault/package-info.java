/**
 * The faults and the operators of a random run.
 */
@NullMarked
package dev.viewstamped.simulator.fault;

import org.jspecify.annotations.NullMarked;
