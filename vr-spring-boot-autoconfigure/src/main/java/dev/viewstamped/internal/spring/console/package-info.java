/**
 * Serves the console over HTTP.
 */
@NullMarked
package dev.viewstamped.internal.spring.console;

import org.jspecify.annotations.NullMarked;
