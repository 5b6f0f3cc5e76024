/**
 * Auto-configuration for the arbiter in the application's database.
 */
@NullMarked
package dev.viewstamped.jdbc.autoconfigure;

import org.jspecify.annotations.NullMarked;
