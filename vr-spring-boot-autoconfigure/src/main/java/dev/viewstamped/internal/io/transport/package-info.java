/**
 * Transport of messages between processes: the codec, and links over WebSockets.
 */
@NullMarked
package dev.viewstamped.internal.io.transport;

import org.jspecify.annotations.NullMarked;
