/**
 * The meters and the Actuator endpoint of several groups.
 */
@NullMarked
package dev.viewstamped.internal.partitioning.actuate;

import org.jspecify.annotations.NullMarked;
