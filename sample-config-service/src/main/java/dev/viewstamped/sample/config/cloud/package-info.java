/**
 * The endpoints for Spring Cloud Config clients.
 */
@NullMarked
package dev.viewstamped.sample.config.cloud;

import org.jspecify.annotations.NullMarked;
