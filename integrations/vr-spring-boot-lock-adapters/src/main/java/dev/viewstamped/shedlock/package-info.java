/**
 * ShedLock lock provider backed by replicated locks.
 */
@NullMarked
package dev.viewstamped.shedlock;

import org.jspecify.annotations.NullMarked;
