/**
 * Types that handlers, maps and features share.
 */
@NullMarked
package dev.viewstamped.internal.support;

import org.jspecify.annotations.NullMarked;
