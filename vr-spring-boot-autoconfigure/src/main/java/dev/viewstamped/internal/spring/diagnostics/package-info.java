/**
 * Explains why an application failed to start.
 */
@NullMarked
package dev.viewstamped.internal.spring.diagnostics;

import org.jspecify.annotations.NullMarked;
