/**
 * The arbiter in the application's database.
 */
@NullMarked
package dev.viewstamped.internal.feature.jdbc;

import org.jspecify.annotations.NullMarked;
