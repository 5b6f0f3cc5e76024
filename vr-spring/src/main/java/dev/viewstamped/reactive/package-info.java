/**
 * Commands and queries for applications that use Project Reactor.
 */
@NullMarked
package dev.viewstamped.reactive;

import org.jspecify.annotations.NullMarked;
