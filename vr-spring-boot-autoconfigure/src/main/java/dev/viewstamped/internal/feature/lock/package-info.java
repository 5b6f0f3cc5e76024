/**
 * Distributed locks: a table of locks in the replicated state, and the locks that a
 * process has in it.
 */
@NullMarked
package dev.viewstamped.internal.feature.lock;

import org.jspecify.annotations.NullMarked;
