/**
 * Typed replicated maps, and the unit of work in which a command changes them.
 */
@NullMarked
package dev.viewstamped.internal.map;

import org.jspecify.annotations.NullMarked;
