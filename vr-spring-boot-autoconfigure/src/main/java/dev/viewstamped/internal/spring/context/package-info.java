/**
 * Connects a replica group to the lifecycle and the events of an application context.
 */
@NullMarked
package dev.viewstamped.internal.spring.context;

import org.jspecify.annotations.NullMarked;
