/**
 * Runs the application's command and query handlers on its replicated maps.
 */
@NullMarked
package dev.viewstamped.internal.service;

import org.jspecify.annotations.NullMarked;
