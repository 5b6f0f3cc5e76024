/**
 * Lossless conversion of values, commands and results to and from JSON.
 */
@NullMarked
package dev.viewstamped.internal.json;

import org.jspecify.annotations.NullMarked;
