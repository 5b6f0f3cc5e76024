/**
 * The replicas and workloads of this library.
 */
package dev.viewstamped.benchmark.ours;
