/**
 * State transfer (VR Revisited §5.2).
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.transfer;

import org.jspecify.annotations.NullMarked;
