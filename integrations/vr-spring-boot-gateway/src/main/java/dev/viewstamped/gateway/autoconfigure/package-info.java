/**
 * Auto-configuration for the rate limiter of Spring Cloud Gateway.
 */
@NullMarked
package dev.viewstamped.gateway.autoconfigure;

import org.jspecify.annotations.NullMarked;
