/**
 * Runs the protocol on a real machine: storage, network and threads.
 */
@NullMarked
package dev.viewstamped.internal.io;

import org.jspecify.annotations.NullMarked;
