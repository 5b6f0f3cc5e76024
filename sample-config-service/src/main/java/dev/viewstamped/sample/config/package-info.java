/**
 * A replicated configuration service. Start reading at
 * {@link dev.viewstamped.sample.config.store.ConfigStore}.
 */
@NullMarked
package dev.viewstamped.sample.config;

import org.jspecify.annotations.NullMarked;
