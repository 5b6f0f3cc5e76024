/**
 * Connects a replica group to the lifecycle and the events of an application context.
 */
@NullMarked
package dev.viewstamped.internal.boot.context;

import org.jspecify.annotations.NullMarked;
