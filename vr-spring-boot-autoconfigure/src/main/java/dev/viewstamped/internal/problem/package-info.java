/**
 * The HTTP responses for the library's exceptions.
 */
@NullMarked
package dev.viewstamped.internal.problem;

import org.jspecify.annotations.NullMarked;
