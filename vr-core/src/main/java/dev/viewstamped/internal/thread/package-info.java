/**
 * Creation of the library's threads and executors.
 */
@NullMarked
package dev.viewstamped.internal.thread;

import org.jspecify.annotations.NullMarked;
