/**
 * The load generator of the benchmark, which is the same for every system.
 */
package dev.viewstamped.benchmark;
