/**
 * Warnings before the certificates of this instance expire.
 */
@NullMarked
package dev.viewstamped.internal.feature.certificate;

import org.jspecify.annotations.NullMarked;
