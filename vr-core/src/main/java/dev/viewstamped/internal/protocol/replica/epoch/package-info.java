/**
 * Reconfiguration (VR Revisited §7).
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.epoch;

import org.jspecify.annotations.NullMarked;
