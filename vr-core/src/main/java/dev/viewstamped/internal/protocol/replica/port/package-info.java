/**
 * The ports of a replica, its settings and its reports.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.port;

import org.jspecify.annotations.NullMarked;
