/**
 * Exhaustive model checking of a tiny group of production replicas, covering every order
 * of deliveries, losses, duplicates, restarts and timeouts within small bounds.
 */
@NullMarked
package dev.viewstamped.simulator.search;

import org.jspecify.annotations.NullMarked;
