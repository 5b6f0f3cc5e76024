/**
 * Import and export of properties, YAML and JSON files.
 */
@NullMarked
package dev.viewstamped.sample.config.file;

import org.jspecify.annotations.NullMarked;
