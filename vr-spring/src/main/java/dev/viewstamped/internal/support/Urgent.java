package dev.viewstamped.internal.support;

/**
 * Marks a command of the library that no replica should receive late to save messages.
 */
public interface Urgent {

}
