/**
 * Starts the systems, puts them under load, and prints the results.
 */
package dev.viewstamped.benchmark.run;
