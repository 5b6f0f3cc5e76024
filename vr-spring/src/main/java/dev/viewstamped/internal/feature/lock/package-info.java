/**
 * Distributed locks: the lock table in the replicated state, and the client side that
 * manages a process's locks.
 */
@NullMarked
package dev.viewstamped.internal.feature.lock;

import org.jspecify.annotations.NullMarked;
