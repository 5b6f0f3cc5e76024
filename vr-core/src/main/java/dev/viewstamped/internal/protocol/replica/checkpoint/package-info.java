/**
 * Checkpoints (VR Revisited §5.1), and the serving side of state transfer.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.checkpoint;

import org.jspecify.annotations.NullMarked;
