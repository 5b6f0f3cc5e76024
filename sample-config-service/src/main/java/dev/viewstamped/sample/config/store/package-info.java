/**
 * The replicated state: entries, their history and the audit log, with the commands and
 * queries that use them.
 */
@NullMarked
package dev.viewstamped.sample.config.store;

import org.jspecify.annotations.NullMarked;
