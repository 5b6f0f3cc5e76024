/**
 * Background work on replicated maps: removing expired entries, building indexes and
 * running migrations.
 */
@NullMarked
package dev.viewstamped.internal.feature.maintenance;

import org.jspecify.annotations.NullMarked;
