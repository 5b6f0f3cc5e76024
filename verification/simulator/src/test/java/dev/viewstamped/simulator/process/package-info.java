/**
 * The simulated processes, which run the production code.
 */
@NullMarked
package dev.viewstamped.simulator.process;

import org.jspecify.annotations.NullMarked;
