/**
 * The caller's side, which submits commands and queries.
 */
@NullMarked
package dev.viewstamped.internal.template;

import org.jspecify.annotations.NullMarked;
