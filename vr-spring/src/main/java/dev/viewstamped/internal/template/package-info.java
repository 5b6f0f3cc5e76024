/**
 * The client side of the service layer, which submits commands and queries.
 */
@NullMarked
package dev.viewstamped.internal.template;

import org.jspecify.annotations.NullMarked;
