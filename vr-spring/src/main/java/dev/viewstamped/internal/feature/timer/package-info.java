/**
 * Timers, which make the primary execute scheduled commands when they are due.
 */
@NullMarked
package dev.viewstamped.internal.feature.timer;

import org.jspecify.annotations.NullMarked;
