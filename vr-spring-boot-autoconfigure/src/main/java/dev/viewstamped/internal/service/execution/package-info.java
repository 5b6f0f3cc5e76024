/**
 * The state machine that executes handlers, and the feed of committed changes.
 */
@NullMarked
package dev.viewstamped.internal.service.execution;

import org.jspecify.annotations.NullMarked;
