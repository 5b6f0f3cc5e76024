/**
 * Types that several parts of the service layer share.
 */
@NullMarked
package dev.viewstamped.internal.service.common;

import org.jspecify.annotations.NullMarked;
