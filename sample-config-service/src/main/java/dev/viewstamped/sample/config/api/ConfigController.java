package dev.viewstamped.sample.config.api;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.sample.config.secret.Secrets;
import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.store.ApplyChanges;
import dev.viewstamped.sample.config.store.Change;
import dev.viewstamped.sample.config.store.ChangeResult;
import dev.viewstamped.sample.config.store.ConfigEntry;
import dev.viewstamped.sample.config.store.ConfigListing;
import dev.viewstamped.sample.config.store.Content;
import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.store.FindEntries;
import dev.viewstamped.sample.config.store.FindEntry;
import dev.viewstamped.sample.config.store.Names;
import dev.viewstamped.sample.config.store.Precondition;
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
		boolean secret = Boolean.TRUE.equals(body.secret());
		boolean mayDeclassify = Boolean.FALSE.equals(body.secret());
		ChangeResult result = secret
				? this.secrets.encrypting(idempotencyKey,
						(encryptor) -> apply("put", Change.put(id, encryptor.encrypt(id, value), precondition),
								body.comment(), idempotencyKey, response))
				: apply("put", new Change(id, Change.Type.PUT, Content.plain(value), precondition, mayDeclassify, null),
						body.comment(), idempotencyKey, response);
		if (!result.conflicts().isEmpty()) {
			throw EntityTags.preconditionFailed(result.conflicts().get(0).revision());
		}
		ChangeResult.Written written = Objects.requireNonNull(result.written());
		Entry entry = new Entry(application, profile, key, secret ? null : value, written.version(), result.revision(),
				body.comment(), written.updatedAt(), this.permissions.user(), secret ? true : null);
		HttpStatus status = (result.created() > 0) ? HttpStatus.CREATED : HttpStatus.OK;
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
		ChangeResult result = apply("delete", Change.delete(id, EntityTags.precondition(request)), comment,
				idempotencyKey, response);
		if (result.deleted() == 0) {
			long currentRevision = result.conflicts().isEmpty() ? 0 : result.conflicts().get(0).revision();
			throw (currentRevision != 0) ? EntityTags.preconditionFailed(currentRevision) : ApiException.notFound(id);
		}
	}

	private ChangeResult apply(String action, Change change, @Nullable String comment, @Nullable String idempotencyKey,
			HttpServletResponse response) {
		return this.operations.execute(
				new ApplyChanges(action, List.of(change), comment, this.permissions.user(), idempotencyKey), response);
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
