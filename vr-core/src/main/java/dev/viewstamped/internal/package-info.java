/**
 * Internal implementation. This package and its subpackages are not public API, and may
 * change or be removed in any release.
 */
@NullMarked
package dev.viewstamped.internal;

import org.jspecify.annotations.NullMarked;
