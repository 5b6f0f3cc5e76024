/**
 * Spring Integration lock registry backed by replicated locks.
 */
@NullMarked
package dev.viewstamped.integration;

import org.jspecify.annotations.NullMarked;
