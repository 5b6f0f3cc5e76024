/**
 * Auto-configuration for HTTP sessions and the stores of Spring Security.
 */
@NullMarked
package dev.viewstamped.session.autoconfigure;

import org.jspecify.annotations.NullMarked;
