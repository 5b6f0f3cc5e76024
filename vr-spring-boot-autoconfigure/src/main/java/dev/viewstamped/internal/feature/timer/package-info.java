/**
 * Timers: has the primary execute commands whose time has come.
 */
@NullMarked
package dev.viewstamped.internal.feature.timer;

import org.jspecify.annotations.NullMarked;
