/**
 * Makes message listeners wait for the group instead of losing messages.
 */
@NullMarked
package dev.viewstamped.internal.feature.messaging;

import org.jspecify.annotations.NullMarked;
