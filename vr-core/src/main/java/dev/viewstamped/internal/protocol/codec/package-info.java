/**
 * The binary encoding of values, shared by the network, the journal, the in-memory log
 * and checkpoints.
 */
@NullMarked
package dev.viewstamped.internal.protocol.codec;

import org.jspecify.annotations.NullMarked;
