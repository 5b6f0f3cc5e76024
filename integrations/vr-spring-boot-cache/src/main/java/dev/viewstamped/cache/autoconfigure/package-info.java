/**
 * Auto-configuration for the cache.
 */
@NullMarked
package dev.viewstamped.cache.autoconfigure;

import org.jspecify.annotations.NullMarked;
