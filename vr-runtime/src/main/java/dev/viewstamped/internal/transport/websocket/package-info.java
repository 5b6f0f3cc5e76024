/**
 * Sockets and a minimal WebSocket implementation (RFC 6455). This package knows nothing
 * about replicas or their messages.
 */
@NullMarked
package dev.viewstamped.internal.transport.websocket;

import org.jspecify.annotations.NullMarked;
