/**
 * The HTTP responses for the library's exceptions.
 */
@NullMarked
package dev.viewstamped.internal.web;

import org.jspecify.annotations.NullMarked;
