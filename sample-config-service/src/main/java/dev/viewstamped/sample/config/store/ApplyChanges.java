package dev.viewstamped.sample.config.store;

import java.util.List;

import dev.viewstamped.Command;
import dev.viewstamped.IdempotencyKey;
import org.jspecify.annotations.Nullable;

/**
 * Command that applies several changes under one revision, or none of them.
 *
 * @param action the name of the action in the audit log, such as {@code import}
 * @param changes the changes, at most one for each entry
 * @param comment the writer's comment, if any
 * @param author the writer's user name, if known
 * @param idempotencyKey identifies the request across retries, if the caller sent one
 */
public record ApplyChanges(String action, List<Change> changes, @Nullable String comment, @Nullable String author,
		@IdempotencyKey(scopeHeaders = SCOPE_HEADER) @Nullable String idempotencyKey) implements Command<ChangeResult> {

	/** Calls with different values of this header do not share idempotency keys. */
	public static final String SCOPE_HEADER = "http-method";

	/** The action of an import. */
	public static final String IMPORT = "import";

}
