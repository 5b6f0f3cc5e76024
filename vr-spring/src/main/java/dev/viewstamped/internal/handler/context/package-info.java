/**
 * Carries the principal, the headers and the trace from a caller to its handler.
 */
@NullMarked
package dev.viewstamped.internal.handler.context;

import org.jspecify.annotations.NullMarked;
