/**
 * Actuator endpoint, health indicator and metrics for the replica group.
 */
@NullMarked
package dev.viewstamped.internal.spring.actuate;

import org.jspecify.annotations.NullMarked;
