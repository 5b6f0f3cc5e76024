package dev.viewstamped.sample.config;

import dev.viewstamped.Command;

/**
 * Command that deletes an entry.
 *
 * @param application the name of the application
 * @param profile the profile
 * @param key the key
 * @param precondition the condition that the current entry must meet
 */
public record DeleteEntry(String application, String profile, String key,
		Precondition precondition) implements Command<DeleteResult> {

}
