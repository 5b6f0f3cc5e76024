/**
 * Tests that keep the released formats readable.
 */
@NullMarked
package dev.viewstamped.format;

import org.jspecify.annotations.NullMarked;
