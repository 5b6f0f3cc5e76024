/**
 * The part of HTTP/1.1 that a replica needs to serve a port of its own.
 */
@NullMarked
package dev.viewstamped.internal.transport.http;

import org.jspecify.annotations.NullMarked;
