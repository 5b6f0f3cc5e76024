/**
 * Message transport between processes: the codec and the WebSocket connections.
 */
@NullMarked
package dev.viewstamped.internal.io.transport;

import org.jspecify.annotations.NullMarked;
