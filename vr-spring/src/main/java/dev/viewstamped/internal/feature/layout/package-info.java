/**
 * Divides the state quota among the features.
 */
@NullMarked
package dev.viewstamped.internal.feature.layout;

import org.jspecify.annotations.NullMarked;
