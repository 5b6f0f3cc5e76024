/**
 * The rate limiter of Spring Cloud Gateway.
 */
@NullMarked
package dev.viewstamped.internal.feature.gateway;

import org.jspecify.annotations.NullMarked;
