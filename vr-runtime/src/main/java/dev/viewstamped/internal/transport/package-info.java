/**
 * The WebSocket connections between processes.
 */
@NullMarked
package dev.viewstamped.internal.transport;

import org.jspecify.annotations.NullMarked;
