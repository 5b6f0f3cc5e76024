/**
 * Which process may speak for which member, as decided when a connection opens.
 */
@NullMarked
package dev.viewstamped.internal.protocol.handshake;

import org.jspecify.annotations.NullMarked;
