/**
 * Runs in which a group loses its majority, and a survivor is forced to continue.
 */
@NullMarked
package dev.viewstamped.simulator.recovery;

import org.jspecify.annotations.NullMarked;
