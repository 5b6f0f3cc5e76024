package dev.viewstamped.internal.spi;

/**
 * Marks an event that this library publishes itself, and that the application's Jackson
 * modules therefore do not affect.
 */
public interface LibraryEvent {

}
