/**
 * Converts values, commands and results to and from JSON without loss.
 */
@NullMarked
package dev.viewstamped.internal.service.json;

import org.jspecify.annotations.NullMarked;
