/**
 * Reconfiguration (VR Revisited §7).
 * <p>
 * Start at {@link dev.viewstamped.internal.protocol.replica.epoch.Reconfiguration}, and
 * see {@code docs/internals/protocol-membership.md}.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.epoch;

import org.jspecify.annotations.NullMarked;
