/**
 * Events after commit: tells beans what committed commands have changed and published.
 */
@NullMarked
package dev.viewstamped.internal.feature.event;

import org.jspecify.annotations.NullMarked;
