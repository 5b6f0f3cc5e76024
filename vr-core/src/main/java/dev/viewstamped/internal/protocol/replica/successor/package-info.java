/**
 * Forced recovery, in which the survivor of a lost majority continues as a new group. Not
 * in the paper.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.successor;

import org.jspecify.annotations.NullMarked;
