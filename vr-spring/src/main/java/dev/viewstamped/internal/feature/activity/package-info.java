/**
 * Samples of a group's activity, which the console draws.
 */
@NullMarked
package dev.viewstamped.internal.feature.activity;

import org.jspecify.annotations.NullMarked;
