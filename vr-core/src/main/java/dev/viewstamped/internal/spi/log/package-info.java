/**
 * Logging that never blocks the calling thread.
 */
@NullMarked
package dev.viewstamped.internal.spi.log;

import org.jspecify.annotations.NullMarked;
