/**
 * Normal operation (VR Revisited §4.1).
 * <p>
 * Start at {@link dev.viewstamped.internal.protocol.replica.normal.NormalCase}, and see
 * {@code docs/internals/protocol-normal-operation.md}.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.normal;

import org.jspecify.annotations.NullMarked;
