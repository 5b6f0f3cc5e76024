/**
 * What two versions of this system are compared with.
 */
package dev.viewstamped.benchmark.compared;
