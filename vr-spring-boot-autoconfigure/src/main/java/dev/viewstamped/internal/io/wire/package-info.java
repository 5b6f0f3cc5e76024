/**
 * The wire formats of messages, and of the frames that carry them.
 */
@NullMarked
package dev.viewstamped.internal.io.wire;

import org.jspecify.annotations.NullMarked;
