package dev.viewstamped.sample.config.store;

import dev.viewstamped.Command;
import dev.viewstamped.IdempotencyKey;
import org.jspecify.annotations.Nullable;

/**
 * Command that creates or updates an entry with a secret.
 *
 * @param id the entry
 * @param content the encrypted value
 * @param comment the writer's comment, if any
 * @param precondition the condition that the current entry must meet
 * @param author the writer's user name, if known
 * @param idempotencyKey identifies the request across retries, if the caller sent one
 */
public record PutSecret(EntryId id, Content content, @Nullable String comment, Precondition precondition,
		@Nullable String author, @IdempotencyKey @Nullable String idempotencyKey) implements Command<PutResult> {

}
