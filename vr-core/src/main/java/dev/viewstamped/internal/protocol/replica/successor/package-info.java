/**
 * Forced recovery, in which the survivor of a lost majority continues as a new group. Not
 * in the paper.
 * <p>
 * Start at {@link dev.viewstamped.internal.protocol.replica.successor.ForcedRecovery},
 * and see {@code docs/internals/protocol-new-groups.md}.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.successor;

import org.jspecify.annotations.NullMarked;
