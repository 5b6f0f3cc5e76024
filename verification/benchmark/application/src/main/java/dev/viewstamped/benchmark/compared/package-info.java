/**
 * Workloads for comparing two versions of this system.
 */
package dev.viewstamped.benchmark.compared;
