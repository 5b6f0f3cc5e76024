/**
 * Auto-configuration for listeners of message brokers.
 */
@NullMarked
package dev.viewstamped.messaging.autoconfigure;

import org.jspecify.annotations.NullMarked;
