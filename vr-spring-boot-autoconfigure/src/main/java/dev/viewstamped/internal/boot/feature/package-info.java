/**
 * The configuration of each feature that the engine has built in, with its meters and its
 * part of the Actuator endpoint.
 */
@NullMarked
package dev.viewstamped.internal.boot.feature;

import org.jspecify.annotations.NullMarked;
