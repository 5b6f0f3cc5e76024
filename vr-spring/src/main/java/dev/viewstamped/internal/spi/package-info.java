/**
 * The types with which an integration extends a group. An integration may use these,
 * those of the subpackages and the public API, and nothing else of the engine.
 */
@NullMarked
package dev.viewstamped.internal.spi;

import org.jspecify.annotations.NullMarked;
