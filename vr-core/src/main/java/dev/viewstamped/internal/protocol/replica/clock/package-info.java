/**
 * Measurement of other members' clocks, and the time on which a majority of them agrees.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.clock;

import org.jspecify.annotations.NullMarked;
