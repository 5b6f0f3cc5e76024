package dev.viewstamped.sample.config.api;

import java.util.List;

import dev.viewstamped.sample.config.secret.Secrets;
import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.store.ApplyChanges;
import dev.viewstamped.sample.config.store.Change;
import dev.viewstamped.sample.config.store.Rollbacks.UndoRevision;
import dev.viewstamped.sample.config.store.Scope;
import dev.viewstamped.sample.config.web.HttpOperations;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that changes several entries under one revision.
 */
@RestController
@RequestMapping(path = "/api/v1/changes", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Entries")
class ChangesController {

	private final HttpOperations operations;

	private final Permissions permissions;

	private final Secrets secrets;

	ChangesController(HttpOperations operations, Permissions permissions, Secrets secrets) {
		this.operations = operations;
		this.permissions = permissions;
		this.secrets = secrets;
	}

	@PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
	@Operation(summary = "Change several entries atomically",
			description = "If a condition fails, nothing is changed, and the 412 response lists the conflicts.")
	Applied apply(@RequestBody ChangesBody body,
			@RequestHeader(name = ConfigController.IDEMPOTENCY_KEY, required = false) @Nullable String idempotencyKey,
			HttpServletResponse response) {
		this.permissions.requireForAny(Role.EDITOR);
		List<ChangesBody.Item> items = body.items();
		items.forEach(
				(item) -> this.permissions.require(item.writes() ? Role.EDITOR : Role.READER, item.id().application()));
		items.stream().filter((item) -> item.value() != null).forEach((item) -> KeyWarnings.add(item.id(), response));
		return Applied.of(this.secrets.encrypting(idempotencyKey, (encryptor) -> {
			List<Change> changes = items.stream().map((item) -> item.toChange(encryptor)).toList();
			return this.operations.apply(
					new ApplyChanges("change", changes, body.comment(), this.permissions.user(), idempotencyKey),
					response);
		}));
	}

	@PostMapping("/{revision}/rollback")
	@Operation(summary = "Undo all changes of a revision, as a new revision",
			description = "Responds with 412 if one of the entries has changed again since.")
	Applied rollBack(@PathVariable long revision, @RequestParam(required = false) @Nullable String comment,
			@RequestHeader(name = ConfigController.IDEMPOTENCY_KEY, required = false) @Nullable String idempotencyKey,
			HttpServletResponse response) {
		Scope editable = this.permissions.requireForAny(Role.EDITOR);
		return Applied.of(this.operations.apply(new UndoRevision(revision, editable,
				(comment != null) ? comment : "Undo revision " + revision, this.permissions.user(), idempotencyKey),
				response));
	}

}
