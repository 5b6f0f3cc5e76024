package dev.viewstamped.sample.config.store;

import dev.viewstamped.Command;
import dev.viewstamped.IdempotencyKey;
import org.jspecify.annotations.Nullable;

/**
 * Command that deletes an entry.
 *
 * @param application the name of the application
 * @param profile the profile
 * @param key the key
 * @param precondition the condition that the current entry must meet
 * @param comment the writer's comment, if any
 * @param author the writer's user name, if known
 * @param idempotencyKey identifies the request across retries, if the caller sent one
 */
public record DeleteEntry(String application, String profile, String key, Precondition precondition,
		@Nullable String comment, @Nullable String author,
		@IdempotencyKey @Nullable String idempotencyKey) implements Command<DeleteResult> {

}
