/**
 * The REST API for entries, history and the audit log.
 */
@NullMarked
package dev.viewstamped.sample.config.api;

import org.jspecify.annotations.NullMarked;
