/**
 * The rate limiter for Spring Cloud Gateway.
 */
@NullMarked
package dev.viewstamped.gateway;

import org.jspecify.annotations.NullMarked;
