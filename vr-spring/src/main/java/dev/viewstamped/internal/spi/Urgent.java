package dev.viewstamped.internal.spi;

/**
 * Marks a library command that standbys receive at once, not with their next batch.
 */
public interface Urgent {

}
