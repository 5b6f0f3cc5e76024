/**
 * An order as applications have it, both as a record and as a mutable class.
 */
package dev.viewstamped.benchmark.orders;
