/**
 * The protocol of VR Revisited: a deterministic state machine without threads, clocks or
 * I/O.
 * <p>
 * Start at {@link dev.viewstamped.internal.protocol.replica.Replica}, and see
 * {@code docs/internals/protocol.md}.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica;

import org.jspecify.annotations.NullMarked;
