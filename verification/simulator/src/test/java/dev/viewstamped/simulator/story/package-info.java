/**
 * Runs that are scripted step by step.
 */
@NullMarked
package dev.viewstamped.simulator.story;

import org.jspecify.annotations.NullMarked;
