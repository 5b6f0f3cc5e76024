/**
 * Checkpoints (VR Revisited §5.1), and the serving side of state transfer.
 * <p>
 * Start at {@link dev.viewstamped.internal.protocol.replica.checkpoint.Checkpoints}, and
 * see {@code docs/internals/protocol-state-transfer.md}.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.checkpoint;

import org.jspecify.annotations.NullMarked;
