/**
 * State transfer (VR Revisited §5.2).
 * <p>
 * Start at {@link dev.viewstamped.internal.protocol.replica.transfer.StateTransfer}, and
 * see {@code docs/internals/protocol-state-transfer.md}.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.transfer;

import org.jspecify.annotations.NullMarked;
