/**
 * Support for running a replica group in one JVM, for testing and for getting started.
 */
@NullMarked
package dev.viewstamped.embedded;

import org.jspecify.annotations.NullMarked;
