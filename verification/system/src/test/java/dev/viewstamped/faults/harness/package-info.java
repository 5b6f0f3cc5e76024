/**
 * Starts groups as processes, sends them requests, and injects faults.
 */
@NullMarked
package dev.viewstamped.faults.harness;

import org.jspecify.annotations.NullMarked;
