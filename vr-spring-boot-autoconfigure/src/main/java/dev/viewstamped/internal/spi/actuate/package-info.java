/**
 * The types with which a feature adds meters and parts of the Actuator endpoint.
 */
@NullMarked
package dev.viewstamped.internal.spi.actuate;

import org.jspecify.annotations.NullMarked;
