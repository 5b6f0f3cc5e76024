/**
 * Types that several parts of the service layer share.
 */
@NullMarked
package dev.viewstamped.internal.support;

import org.jspecify.annotations.NullMarked;
