/**
 * The simulated network, which loses, delays and duplicates messages.
 */
@NullMarked
package dev.viewstamped.simulator.network;

import org.jspecify.annotations.NullMarked;
