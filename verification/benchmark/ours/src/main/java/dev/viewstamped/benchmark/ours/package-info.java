/**
 * Benchmarks for this library, and for the latency floor and throughput ceilings of its
 * transport.
 */
package dev.viewstamped.benchmark.ours;
