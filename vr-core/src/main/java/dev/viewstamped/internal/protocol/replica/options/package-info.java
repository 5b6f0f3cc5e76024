/**
 * The settings of a replica.
 */
@NullMarked
package dev.viewstamped.internal.protocol.replica.options;

import org.jspecify.annotations.NullMarked;
