/**
 * The state machine that executes handlers, and the feed of committed changes.
 */
@NullMarked
package dev.viewstamped.internal.handler.execution;

import org.jspecify.annotations.NullMarked;
