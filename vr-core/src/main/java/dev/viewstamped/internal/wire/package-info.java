/**
 * The wire formats of messages, and of the frames that carry them.
 */
@NullMarked
package dev.viewstamped.internal.wire;

import org.jspecify.annotations.NullMarked;
