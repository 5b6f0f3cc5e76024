/**
 * The deterministic core: messages, state, replica and client. It depends only on the JDK
 * and uses no threads, clocks or I/O.
 */
@NullMarked
package dev.viewstamped.internal.protocol;

import org.jspecify.annotations.NullMarked;
