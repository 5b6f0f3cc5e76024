/**
 * The ports through which a replica reaches the network, the disk, the time and other
 * threads.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.port;

import org.jspecify.annotations.NullMarked;
