/**
 * The JSON form of values that an integration stores.
 */
@NullMarked
package dev.viewstamped.internal.spi.json;

import org.jspecify.annotations.NullMarked;
