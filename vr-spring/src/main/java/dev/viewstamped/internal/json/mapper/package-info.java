/**
 * Configures Jackson so that it loses nothing of a value.
 */
@NullMarked
package dev.viewstamped.internal.json.mapper;

import org.jspecify.annotations.NullMarked;
