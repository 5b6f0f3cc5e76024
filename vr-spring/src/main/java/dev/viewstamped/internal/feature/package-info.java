/**
 * Features built on the service layer, such as locks, timers, events and HTTP sessions.
 */
@NullMarked
package dev.viewstamped.internal.feature;

import org.jspecify.annotations.NullMarked;
