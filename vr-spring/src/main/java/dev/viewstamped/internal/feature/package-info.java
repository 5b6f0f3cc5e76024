/**
 * Features built on handlers and maps, such as locks, timers and events.
 */
@NullMarked
package dev.viewstamped.internal.feature;

import org.jspecify.annotations.NullMarked;
