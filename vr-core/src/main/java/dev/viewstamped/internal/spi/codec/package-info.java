/**
 * Reading and writing of the binary forms that messages and stored values have.
 */
@NullMarked
package dev.viewstamped.internal.spi.codec;

import org.jspecify.annotations.NullMarked;
