/**
 * The messages of the protocol. Each is a record, named as in the paper.
 */
@NullMarked
package dev.viewstamped.internal.protocol.message;

import org.jspecify.annotations.NullMarked;
