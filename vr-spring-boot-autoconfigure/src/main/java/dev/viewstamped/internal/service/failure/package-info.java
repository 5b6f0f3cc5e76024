/**
 * The failures of handlers on their way to the caller, including the application's own
 * exceptions.
 */
@NullMarked
package dev.viewstamped.internal.service.failure;

import org.jspecify.annotations.NullMarked;
