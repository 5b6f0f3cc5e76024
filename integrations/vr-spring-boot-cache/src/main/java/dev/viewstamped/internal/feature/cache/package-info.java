/**
 * A cache manager that keeps values in each instance, and replicates only invalidations.
 */
@NullMarked
package dev.viewstamped.internal.feature.cache;

import org.jspecify.annotations.NullMarked;
