/**
 * Features built on handlers and maps, such as locks, timers, events and HTTP sessions.
 */
@NullMarked
package dev.viewstamped.internal.feature;

import org.jspecify.annotations.NullMarked;
