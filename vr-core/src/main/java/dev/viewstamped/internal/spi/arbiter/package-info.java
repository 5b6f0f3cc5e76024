/**
 * The third place in which one of two voters claims the right to continue alone.
 */
@NullMarked
package dev.viewstamped.internal.spi.arbiter;

import org.jspecify.annotations.NullMarked;
