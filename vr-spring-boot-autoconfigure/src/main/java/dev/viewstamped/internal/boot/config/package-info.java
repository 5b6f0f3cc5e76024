/**
 * Validates the configuration properties and converts them to the settings of a group.
 */
@NullMarked
package dev.viewstamped.internal.boot.config;

import org.jspecify.annotations.NullMarked;
