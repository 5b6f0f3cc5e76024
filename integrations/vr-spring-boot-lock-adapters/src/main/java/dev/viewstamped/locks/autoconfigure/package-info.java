/**
 * Auto-configuration for the locks of Spring Integration and ShedLock.
 */
@NullMarked
package dev.viewstamped.locks.autoconfigure;

import org.jspecify.annotations.NullMarked;
