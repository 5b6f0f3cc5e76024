package dev.viewstamped.sample.config.store;

import dev.viewstamped.Command;
import dev.viewstamped.IdempotencyKey;
import org.jspecify.annotations.Nullable;

/**
 * Command that creates or updates an entry with a plain value. Unlike
 * {@link ApplyChanges}, every release understands it, so it works at every stage of a
 * rolling upgrade.
 *
 * @param application the name of the application
 * @param profile the profile
 * @param key the key
 * @param value the new value
 * @param comment the writer's comment, if any
 * @param precondition the condition that the current entry must meet
 * @param mayDeclassify whether the value may replace a secret; {@code null} means no
 * @param author the writer's user name, if known
 * @param idempotencyKey identifies the request across retries, if the caller sent one
 */
public record PutEntry(String application, String profile, String key, String value, @Nullable String comment,
		Precondition precondition, @Nullable Boolean mayDeclassify, @Nullable String author,
		@IdempotencyKey @Nullable String idempotencyKey) implements Command<PutResult> {

}
