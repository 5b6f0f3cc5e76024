/**
 * Support for listeners of message brokers.
 */
@NullMarked
package dev.viewstamped.messaging;

import org.jspecify.annotations.NullMarked;
