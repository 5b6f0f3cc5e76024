/**
 * Values that messages, the log and checkpoints share, such as entries and
 * configurations.
 */
@NullMarked
package dev.viewstamped.internal.protocol.model;

import org.jspecify.annotations.NullMarked;
