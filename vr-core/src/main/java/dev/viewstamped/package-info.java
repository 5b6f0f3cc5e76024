/**
 * The public API for applications: handler annotations, commands and queries, replicated
 * state, events, locks, client operations and exceptions.
 */
@NullMarked
package dev.viewstamped;

import org.jspecify.annotations.NullMarked;
