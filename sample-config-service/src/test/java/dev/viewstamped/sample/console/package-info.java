/**
 * Tests the library's console in a browser, as the sample serves it.
 */
@NullMarked
package dev.viewstamped.sample.console;

import org.jspecify.annotations.NullMarked;
