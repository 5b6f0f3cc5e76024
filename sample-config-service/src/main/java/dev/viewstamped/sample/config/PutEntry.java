package dev.viewstamped.sample.config;

import dev.viewstamped.Command;
import org.jspecify.annotations.Nullable;

/**
 * Command that creates or updates an entry.
 *
 * @param application the name of the application
 * @param profile the profile
 * @param key the key
 * @param value the new value
 * @param comment the writer's comment, if any
 * @param precondition the condition that the current entry must meet
 */
public record PutEntry(String application, String profile, String key, String value, @Nullable String comment,
		Precondition precondition) implements Command<PutResult> {

}
