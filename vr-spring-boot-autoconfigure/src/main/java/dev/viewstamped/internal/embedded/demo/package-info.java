/**
 * The console's failover demo, which crashes embedded replicas under load.
 */
@NullMarked
package dev.viewstamped.internal.embedded.demo;

import org.jspecify.annotations.NullMarked;
