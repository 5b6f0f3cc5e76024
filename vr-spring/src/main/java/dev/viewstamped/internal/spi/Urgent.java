package dev.viewstamped.internal.spi;

/**
 * Marks a library command whose log entry the primary sends to standbys at once. Standbys
 * normally receive log entries in delayed batches.
 */
public interface Urgent {

}
