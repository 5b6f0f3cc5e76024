/**
 * Startup of a replica: bootstrap, restart from disk, and recovery without a disk (VR
 * Revisited §4.3).
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.startup;

import org.jspecify.annotations.NullMarked;
