/**
 * The conditions with which an auto-configuration finds out where its application runs.
 */
@NullMarked
package dev.viewstamped.internal.spi.boot;

import org.jspecify.annotations.NullMarked;
