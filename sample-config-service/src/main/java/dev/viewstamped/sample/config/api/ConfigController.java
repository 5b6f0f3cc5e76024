package dev.viewstamped.sample.config.api;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.sample.config.secret.Secrets;
import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.store.ConfigEntry;
import dev.viewstamped.sample.config.store.ConfigListing;
import dev.viewstamped.sample.config.store.DeleteEntry;
import dev.viewstamped.sample.config.store.DeleteResult;
import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.store.FindEntries;
import dev.viewstamped.sample.config.store.FindEntry;
import dev.viewstamped.sample.config.store.Names;
import dev.viewstamped.sample.config.store.Precondition;
import dev.viewstamped.sample.config.store.PutEntry;
import dev.viewstamped.sample.config.store.PutResult;
import dev.viewstamped.sample.config.store.PutSecret;
import dev.viewstamped.sample.config.web.ApiException;
import dev.viewstamped.sample.config.web.HttpOperations;
import dev.viewstamped.sample.config.web.JsonBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller for the entries of one profile of an application.
 */
@RestController
@RequestMapping("/api/v1/configs/{application}/{profile}")
@Tag(name = "Entries")
class ConfigController {

	static final String IDEMPOTENCY_KEY = "Idempotency-Key";

	private final HttpOperations operations;

	private final Permissions permissions;

	private final Secrets secrets;

	ConfigController(HttpOperations operations, Permissions permissions, Secrets secrets) {
		this.operations = operations;
		this.permissions = permissions;
		this.secrets = secrets;
	}

	@PutMapping(path = "/{key}", consumes = MediaType.APPLICATION_JSON_VALUE,
			produces = MediaType.APPLICATION_JSON_VALUE)
	@Operation(summary = "Create or update an entry", description = "Responds with 201 if the entry was created.")
	@ConditionalWrite
	ResponseEntity<Entry> put(@PathVariable String application, @PathVariable String profile, @PathVariable String key,
			@RequestBody EntryBody body,
			@RequestHeader(name = IDEMPOTENCY_KEY, required = false) @Nullable String idempotencyKey,
			HttpServletRequest request, HttpServletResponse response) {
		EntryId id = EntryId.of(application, profile, key);
		this.permissions.require(Role.EDITOR, application);
		String value = JsonBody.required(body.value(), "value");
		KeyWarnings.add(id, response);
		Precondition precondition = EntityTags.precondition(request);
		String author = this.permissions.user();
		boolean secret = Boolean.TRUE.equals(body.secret());
		PutResult result = secret
				? this.secrets.encrypting(idempotencyKey,
						(encryptor) -> this.operations.execute(new PutSecret(id, encryptor.encrypt(id, value),
								body.comment(), precondition, author, idempotencyKey), response))
				: this.operations.execute(new PutEntry(application, profile, key, value, body.comment(), precondition,
						(body.secret() != null) ? true : null, author, idempotencyKey), response);
		PutResult.Position current = result.current();
		if (result.outcome() == PutResult.Outcome.PRECONDITION_FAILED) {
			throw EntityTags.preconditionFailed((current != null) ? current.revision() : null);
		}
		Objects.requireNonNull(current, "A successful write must have a position");
		Entry entry = new Entry(application, profile, key, secret ? null : value, current.version(), current.revision(),
				body.comment(), current.updatedAt(), author, secret ? true : null);
		HttpStatus status = (result.outcome() == PutResult.Outcome.CREATED) ? HttpStatus.CREATED : HttpStatus.OK;
		return ResponseEntity.status(status).eTag(EntityTags.format(entry.revision())).body(entry);
	}

	@GetMapping(path = "/{key}", produces = MediaType.APPLICATION_JSON_VALUE)
	@Operation(summary = "Read an entry", description = "The value of a secret is null.")
	@ConsistentRead
	ResponseEntity<Entry> get(@PathVariable String application, @PathVariable String profile, @PathVariable String key,
			HttpServletRequest request, HttpServletResponse response) {
		EntryId id = EntryId.of(application, profile, key);
		this.permissions.require(Role.READER, application);
		ConfigEntry entry = this.operations.query(new FindEntry(application, profile, key), request, response)
			.orElseThrow(() -> ApiException.notFound(id));
		return ResponseEntity.ok().eTag(EntityTags.format(entry.revision())).body(Entry.of(entry));
	}

	@DeleteMapping("/{key}")
	@Operation(summary = "Delete an entry", description = "The entry can be restored from its history.")
	@ConditionalWrite
	@ResponseStatus(HttpStatus.NO_CONTENT)
	void delete(@PathVariable String application, @PathVariable String profile, @PathVariable String key,
			@RequestParam(required = false) @Nullable String comment,
			@RequestHeader(name = IDEMPOTENCY_KEY, required = false) @Nullable String idempotencyKey,
			HttpServletRequest request, HttpServletResponse response) {
		EntryId id = EntryId.of(application, profile, key);
		this.permissions.require(Role.EDITOR, application);
		DeleteResult result = this.operations.execute(new DeleteEntry(application, profile, key,
				EntityTags.precondition(request), comment, this.permissions.user(), idempotencyKey), response);
		if (result.outcome() == DeleteResult.Outcome.NOT_FOUND) {
			throw ApiException.notFound(id);
		}
		if (result.outcome() == DeleteResult.Outcome.PRECONDITION_FAILED) {
			throw EntityTags.preconditionFailed(result.currentRevision());
		}
	}

	@GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
	@Operation(summary = "List the entries of a profile")
	@ConsistentRead
	Listing list(@PathVariable String application, @PathVariable String profile, HttpServletRequest request,
			HttpServletResponse response) {
		Names.require("application", application);
		Names.require("profile", profile);
		this.permissions.require(Role.READER, application);
		ConfigListing listing = this.operations.query(new FindEntries(application, profile), request, response);
		Map<String, Entry> entries = new LinkedHashMap<>();
		listing.entries().forEach((key, entry) -> entries.put(key, Entry.of(entry)));
		return new Listing(application, profile, listing.revision(), entries);
	}

	record Listing(String application, String profile, long revision, Map<String, Entry> entries) {

	}

}
