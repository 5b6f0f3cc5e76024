/**
 * Reads (VR Revisited §6.3).
 * <p>
 * Start at {@link dev.viewstamped.internal.protocol.replica.read.Reads}, and see
 * {@code docs/internals/protocol-reads-and-time.md}.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.read;

import org.jspecify.annotations.NullMarked;
