/**
 * Checks that a value is the same after it has been written and read.
 */
@NullMarked
package dev.viewstamped.internal.json.check;

import org.jspecify.annotations.NullMarked;
