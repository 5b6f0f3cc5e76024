/**
 * Post-commit events, which notify beans of the changes that committed commands made and
 * the events that they published.
 */
@NullMarked
package dev.viewstamped.internal.feature.event;

import org.jspecify.annotations.NullMarked;
