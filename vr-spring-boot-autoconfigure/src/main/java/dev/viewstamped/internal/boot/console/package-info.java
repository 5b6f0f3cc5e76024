/**
 * Serves the console over HTTP.
 */
@NullMarked
package dev.viewstamped.internal.boot.console;

import org.jspecify.annotations.NullMarked;
