/**
 * The decisions of an instance that finds its group by discovery.
 */
@NullMarked
package dev.viewstamped.internal.protocol.discovery;

import org.jspecify.annotations.NullMarked;
