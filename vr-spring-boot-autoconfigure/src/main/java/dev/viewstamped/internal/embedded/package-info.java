/**
 * Embedded mode, which runs all replicas of an application in one JVM.
 */
@NullMarked
package dev.viewstamped.internal.embedded;

import org.jspecify.annotations.NullMarked;
