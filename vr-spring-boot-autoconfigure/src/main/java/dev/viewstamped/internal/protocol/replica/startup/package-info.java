/**
 * Start of a replica: first boot, restart with a disk, and recovery without one (VR
 * Revisited §4.3).
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.startup;

import org.jspecify.annotations.NullMarked;
