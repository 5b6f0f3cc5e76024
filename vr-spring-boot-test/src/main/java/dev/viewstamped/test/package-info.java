/**
 * Support for the tests of an application, with its replicas in the test's JVM.
 */
@NullMarked
package dev.viewstamped.test;

import org.jspecify.annotations.NullMarked;
