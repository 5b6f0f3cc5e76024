/**
 * View changes (VR Revisited §4.2).
 * <p>
 * Start at {@link dev.viewstamped.internal.protocol.replica.view.ViewChange}, and see
 * {@code docs/internals/protocol.md}.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.view;

import org.jspecify.annotations.NullMarked;
