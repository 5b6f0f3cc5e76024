package dev.viewstamped.sample.config.api;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import dev.viewstamped.CursorPage;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.sample.config.secret.Secrets;
import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.store.AuditLog.RecordAction;
import dev.viewstamped.sample.config.store.Content;
import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.store.KeyChange;
import dev.viewstamped.sample.config.store.Names;
import dev.viewstamped.sample.config.store.Rollbacks.RollBackEntry;
import dev.viewstamped.sample.config.store.UnknownRevisionException;
import dev.viewstamped.sample.config.store.Version;
import dev.viewstamped.sample.config.store.Versions.DeletedEntry;
import dev.viewstamped.sample.config.store.Versions.FindDeletedEntries;
import dev.viewstamped.sample.config.store.Versions.FindVersion;
import dev.viewstamped.sample.config.store.Versions.FindVersions;
import dev.viewstamped.sample.config.store.Versions.VersionPage;
import dev.viewstamped.sample.config.web.ApiException;
import dev.viewstamped.sample.config.web.HttpOperations;
import dev.viewstamped.sample.config.web.JsonBody;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller for the versions of entries.
 */
@RestController
@RequestMapping(path = "/api/v1", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "History")
class HistoryController {

	private static final String ENTRY = "/configs/{application}/{profile}/{key}";

	private final HttpOperations operations;

	private final Permissions permissions;

	private final Secrets secrets;

	HistoryController(HttpOperations operations, Permissions permissions, Secrets secrets) {
		this.operations = operations;
		this.permissions = permissions;
		this.secrets = secrets;
	}

	@GetMapping(ENTRY + "/history")
	@Operation(summary = "List the versions of an entry, newest first",
			description = "For the next page, pass nextBefore as the parameter before.")
	@ConsistentRead
	VersionList versions(@PathVariable String application, @PathVariable String profile, @PathVariable String key,
			@RequestParam(required = false) @Nullable Long before,
			@RequestParam(defaultValue = PageSize.DEFAULT) int size, HttpServletRequest request,
			HttpServletResponse response) {
		EntryId id = EntryId.of(application, profile, key);
		this.permissions.require(Role.READER, application);
		VersionPage page = this.operations.query(
				new FindVersions(id, (before != null) ? Math.max(0, before) : Long.MAX_VALUE, PageSize.require(size)),
				request, response);
		List<Version> versions = page.versions();
		List<VersionItem> items = IntStream.range(0, versions.size())
			.mapToObj((i) -> VersionItem.of(versions.get(i),
					(i + 1 < versions.size()) ? versions.get(i + 1) : page.next()))
			.toList();
		return new VersionList(items, (page.next() != null) ? versions.get(versions.size() - 1).revision() : null);
	}

	@PostMapping(path = ENTRY + "/rollback", consumes = MediaType.APPLICATION_JSON_VALUE)
	@Operation(summary = "Give an entry the value of an earlier version, as a new revision")
	@ConditionalWrite
	Applied rollBack(@PathVariable String application, @PathVariable String profile, @PathVariable String key,
			@RequestBody RollbackBody body,
			@RequestHeader(name = ConfigController.IDEMPOTENCY_KEY, required = false) @Nullable String idempotencyKey,
			HttpServletRequest request, HttpServletResponse response) {
		EntryId id = EntryId.of(application, profile, key);
		this.permissions.require(Role.EDITOR, application);
		long revision = JsonBody.required(body.revision(), "revision");

		String comment = Objects.requireNonNullElse(body.comment(), "Roll back to revision " + revision);
		return Applied.of(this.operations.apply(new RollBackEntry(id, revision, EntityTags.precondition(request),
				comment, this.permissions.user(), idempotencyKey), response));
	}

	@PostMapping(ENTRY + "/history/{revision}/reveal")
	@Operation(summary = "Decrypt the current or an earlier version of a secret",
			description = "The request is recorded in the audit log.")
	Revealed reveal(@PathVariable String application, @PathVariable String profile, @PathVariable String key,
			@PathVariable long revision, HttpServletRequest request, HttpServletResponse response) {
		EntryId id = EntryId.of(application, profile, key);
		this.permissions.require(Role.OPERATOR, application);
		Content content = this.operations
			.query(new FindVersion(id, revision), ReadOptions.linearizable(), request, response)
			.orElseThrow(() -> UnknownRevisionException.ofEntry(id, revision))
			.content();
		if (content == null) {
			throw ApiException.of(HttpStatus.NOT_FOUND, "Revision " + revision + " deleted '" + id.path() + "'");
		}
		String value = this.secrets.reveal(id, content);
		this.operations.execute(new RecordAction(this.permissions.user(), "reveal", application,
				"Revealed revision " + revision + " of '" + id.path() + "'"), response);
		return new Revealed(value);
	}

	@GetMapping("/deleted/{application}/{profile}")
	@Operation(summary = "List the deleted entries that can still be restored")
	@ConsistentRead
	CursorPage<DeletedEntry> deleted(@PathVariable String application, @PathVariable String profile,
			@RequestParam(required = false) @Nullable String cursor,
			@RequestParam(defaultValue = PageSize.DEFAULT) int size, HttpServletRequest request,
			HttpServletResponse response) {
		Names.require("application", application);
		Names.require("profile", profile);
		this.permissions.require(Role.READER, application);
		return this.operations.query(new FindDeletedEntries(application, profile, cursor, PageSize.require(size)),
				request, response);
	}

	record RollbackBody(@Schema(requiredMode = Schema.RequiredMode.REQUIRED) @Nullable Long revision,
			@Nullable String comment) implements JsonBody {

	}

	record VersionList(List<VersionItem> versions, @Nullable Long nextBefore) {

	}

	/**
	 * A version in a response.
	 *
	 * @param revision the op-number of the change
	 * @param version the number of writes to the key, or 0 for a deletion
	 * @param type what the change did
	 * @param value the value after the change; {@code null} for a deletion or a secret
	 * @param previousValue the value before the change; {@code null} if there was none,
	 * if it was a secret, or if it is no longer in the history
	 * @param secret whether the value is a secret
	 * @param author the writer's user name, if known
	 * @param comment the writer's comment, if any
	 * @param time the replicated time of the change
	 */
	record VersionItem(long revision, long version, KeyChange.Type type, @Nullable String value,
			@Nullable String previousValue, boolean secret, @Nullable String author, @Nullable String comment,
			Instant time) {

		static VersionItem of(Version version, @Nullable Version older) {
			Content content = version.content();
			KeyChange.Type type = (content == null) ? KeyChange.Type.DELETED
					: (version.version() == 1) ? KeyChange.Type.CREATED : KeyChange.Type.UPDATED;
			Content previous = (older != null && (content == null || older.version() == version.version() - 1))
					? older.content() : null;
			return new VersionItem(version.revision(), version.version(), type, plainText(content), plainText(previous),
					content != null && content.secret(), version.author(), version.comment(), version.time());
		}

		private static @Nullable String plainText(@Nullable Content content) {
			return (content != null && !content.secret()) ? content.text() : null;
		}

	}

	record Revealed(String value) {

		/**
		 * Spring MVC logs this text, so it omits the value.
		 */
		@Override
		public String toString() {
			return "Revealed";
		}

	}

}
