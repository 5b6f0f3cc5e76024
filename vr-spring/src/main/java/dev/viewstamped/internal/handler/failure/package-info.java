/**
 * The failures of handlers on their way to the caller, including the application's own
 * exceptions.
 */
@NullMarked
package dev.viewstamped.internal.handler.failure;

import org.jspecify.annotations.NullMarked;
