/**
 * Normal operation (VR Revisited §4.1).
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.normal;

import org.jspecify.annotations.NullMarked;
