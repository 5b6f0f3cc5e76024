/**
 * Reads (VR Revisited §6.3).
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.read;

import org.jspecify.annotations.NullMarked;
