/**
 * Streams of changes, as Server-Sent Events.
 */
@NullMarked
package dev.viewstamped.sample.config.watch;

import org.jspecify.annotations.NullMarked;
