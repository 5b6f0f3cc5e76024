/**
 * Actuator endpoint, health and metrics of the replica group.
 */
@NullMarked
package dev.viewstamped.internal.spring.actuate;

import org.jspecify.annotations.NullMarked;
