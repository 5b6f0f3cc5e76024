/**
 * The life of a process that runs a replica: finding, joining and leaving a group, and
 * discarding a disk. It is deterministic, so the simulator runs the same code.
 */
@NullMarked
package dev.viewstamped.internal.node;

import org.jspecify.annotations.NullMarked;
