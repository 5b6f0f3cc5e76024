/**
 * The implementation. Nothing in this package or below it is API: any release may change
 * or remove it.
 */
@NullMarked
package dev.viewstamped.internal;

import org.jspecify.annotations.NullMarked;
