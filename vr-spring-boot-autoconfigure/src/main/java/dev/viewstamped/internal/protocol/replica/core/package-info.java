/**
 * The state of a replica (VR Revisited §4, figure 2), and what all sub-protocols share.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.core;

import org.jspecify.annotations.NullMarked;
