/**
 * Experimental. Auto-configuration for partitioned maps and several groups.
 */
@NullMarked
package dev.viewstamped.groups.autoconfigure;

import org.jspecify.annotations.NullMarked;
