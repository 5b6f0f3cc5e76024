/**
 * An application whose start is measured.
 */
package dev.viewstamped.benchmark.started;
