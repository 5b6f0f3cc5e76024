package dev.viewstamped.internal.feature.event;

/**
 * Marks an event that this library publishes itself, and that the application's Jackson
 * modules therefore do not affect.
 */
public interface LibraryEvent {

}
