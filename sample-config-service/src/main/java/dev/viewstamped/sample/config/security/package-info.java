/**
 * Authentication and permissions.
 */
@NullMarked
package dev.viewstamped.sample.config.security;

import org.jspecify.annotations.NullMarked;
