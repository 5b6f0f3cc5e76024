/**
 * The state of a replica (VR Revisited §4, figure 2) and the components that all
 * sub-protocols share.
 * <p>
 * Start at {@link dev.viewstamped.internal.protocol.replica.core.ReplicaState}, and see
 * {@code docs/internals/protocol.md}.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.core;

import org.jspecify.annotations.NullMarked;
