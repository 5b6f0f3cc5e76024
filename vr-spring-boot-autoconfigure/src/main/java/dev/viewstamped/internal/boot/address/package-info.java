/**
 * The parsing of the member addresses in properties.
 */
@NullMarked
package dev.viewstamped.internal.boot.address;

import org.jspecify.annotations.NullMarked;
