/**
 * What the console needs from a group: samples of its activity, and the failover demo.
 */
@NullMarked
package dev.viewstamped.internal.feature.console;

import org.jspecify.annotations.NullMarked;
