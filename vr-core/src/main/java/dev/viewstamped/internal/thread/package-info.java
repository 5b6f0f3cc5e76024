/**
 * Creation of the library's threads and executors, and logging that does not block them.
 */
@NullMarked
package dev.viewstamped.internal.thread;

import org.jspecify.annotations.NullMarked;
