/**
 * The messages that explain the protocol's conditions to operators.
 */
@NullMarked
package dev.viewstamped.internal.diagnostics;

import org.jspecify.annotations.NullMarked;
