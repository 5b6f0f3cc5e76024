/**
 * Serves the configuration pages, which are static files that use the REST API.
 */
@NullMarked
package dev.viewstamped.sample.config.pages;

import org.jspecify.annotations.NullMarked;
