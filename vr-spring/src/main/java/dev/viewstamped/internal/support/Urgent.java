package dev.viewstamped.internal.support;

/**
 * Marks a library command that standbys receive at once, not with their next batch.
 */
public interface Urgent {

}
