/**
 * Discovers and validates handler methods, and encodes their arguments, results and
 * failures.
 */
@NullMarked
package dev.viewstamped.internal.handler;

import org.jspecify.annotations.NullMarked;
