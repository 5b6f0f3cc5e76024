/**
 * Actuator endpoint, health indicator and metrics for the replica group.
 */
@NullMarked
package dev.viewstamped.internal.boot.actuate;

import org.jspecify.annotations.NullMarked;
