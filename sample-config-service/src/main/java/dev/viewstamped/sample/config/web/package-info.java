/**
 * What all HTTP endpoints share: response headers, request bodies, names and errors.
 */
@NullMarked
package dev.viewstamped.sample.config.web;

import org.jspecify.annotations.NullMarked;
