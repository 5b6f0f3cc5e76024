/**
 * The log of a replica (VR Revisited §4).
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.log;

import org.jspecify.annotations.NullMarked;
