/**
 * Encryption of secret values.
 */
@NullMarked
package dev.viewstamped.sample.config.secret;

import org.jspecify.annotations.NullMarked;
