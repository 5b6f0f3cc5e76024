/**
 * The background thread of a feature.
 */
@NullMarked
package dev.viewstamped.internal.spi.thread;

import org.jspecify.annotations.NullMarked;
