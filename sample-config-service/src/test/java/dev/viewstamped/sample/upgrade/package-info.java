/**
 * Verifies rolling upgrades between two builds of this project, with each member in its
 * own process.
 */
@NullMarked
package dev.viewstamped.sample.upgrade;

import org.jspecify.annotations.NullMarked;
