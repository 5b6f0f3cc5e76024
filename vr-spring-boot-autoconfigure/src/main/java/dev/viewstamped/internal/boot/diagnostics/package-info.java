/**
 * Explains why an application failed to start.
 */
@NullMarked
package dev.viewstamped.internal.boot.diagnostics;

import org.jspecify.annotations.NullMarked;
