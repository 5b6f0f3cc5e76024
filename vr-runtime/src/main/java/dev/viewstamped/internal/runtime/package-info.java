/**
 * The event loops that own a replica or a client, and their lifecycle.
 */
@NullMarked
package dev.viewstamped.internal.runtime;

import org.jspecify.annotations.NullMarked;
