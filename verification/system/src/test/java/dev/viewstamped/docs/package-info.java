/**
 * Tests that keep the documentation complete and true.
 */
@NullMarked
package dev.viewstamped.docs;

import org.jspecify.annotations.NullMarked;
