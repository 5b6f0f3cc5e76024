package dev.viewstamped.sample.config.file;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.autoconfigure.VrProperties;
import dev.viewstamped.sample.config.file.ImportReport.Item;
import dev.viewstamped.sample.config.secret.Secrets;
import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.store.ApplyChanges;
import dev.viewstamped.sample.config.store.ChangeResult;
import dev.viewstamped.sample.config.store.ConfigEntry;
import dev.viewstamped.sample.config.store.ConfigSources;
import dev.viewstamped.sample.config.store.Content;
import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.store.FindSources;
import dev.viewstamped.sample.config.store.Imports;
import dev.viewstamped.sample.config.store.Imports.Difference;
import dev.viewstamped.sample.config.store.Imports.ImportSources;
import dev.viewstamped.sample.config.store.Imports.Imported;
import dev.viewstamped.sample.config.store.Imports.Replaced;
import dev.viewstamped.sample.config.store.Imports.SourceContent;
import dev.viewstamped.sample.config.store.KeyChange;
import dev.viewstamped.sample.config.store.Overrides;
import dev.viewstamped.sample.config.web.ApiException;
import dev.viewstamped.sample.config.web.HttpOperations;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.util.PatternMatchUtils;

/**
 * Compares imported files with the stored state, and applies them as one revision. Only
 * an export of this service may take several. A dry run builds the same command and
 * passes the same checks, but does not send it.
 * <p>
 * The value of a secret is never compared with the stored one. It is encrypted again and
 * always counts as a change, so that an import cannot confirm a guess.
 */
@Component
class Importer {

	private final HttpOperations operations;

	private final Imports imports;

	private final Permissions permissions;

	private final Secrets secrets;

	private final CipherValues cipherValues;

	private final RevisionSize size;

	Importer(HttpOperations operations, Imports imports, Permissions permissions, Secrets secrets,
			CipherValues cipherValues, VrProperties vr) {
		this.operations = operations;
		this.imports = imports;
		this.permissions = permissions;
		this.secrets = secrets;
		this.cipherValues = cipherValues;
		this.size = new RevisionSize(vr.limits().commandSize());
	}

	ImportReport run(ImportedFiles files, ImportOptions options, @Nullable String idempotencyKey,
			HttpServletRequest request, HttpServletResponse response) {
		Map<SourceName, Map<String, Property>> sources = files.sources();
		sources.forEach(this::requirePermission);
		ConfigSources stored = this.operations.query(
				new FindSources(sources.keySet().stream().map(SourceName::query).toList()), ReadOptions.linearizable(),
				request, response);
		return this.secrets.encrypting(options.isDryRun() ? null : idempotencyKey, (encryptor) -> {
			List<Warning> warnings = new ArrayList<>(files.warnings());
			List<SourceContent> contents = new ArrayList<>();
			sources.forEach((source, properties) -> contents.add(contentOf(source, properties,
					stored.listings().get(contents.size()).entries(), options, encryptor, warnings)));
			warnAboutUnusedPatterns(options, contents, warnings);
			ImportSources command = new ImportSources(contents, options.replaces(), options.plannedRevision(),
					options.comment(), this.permissions.user(), idempotencyKey);
			List<Difference> differences = command.differencesFrom(stored);
			if (!options.replaces()) {
				requireSecretsKept(differences, contents);
				requirePlaceholdersKept(differences, stored);
			}
			Optional<ApiException> tooLarge = this.size.refusalOf(command, differences);
			if (tooLarge.isPresent() && !files.areExported()) {
				throw tooLarge.get();
			}
			List<Item> changes = differences.stream().map(Item::of).toList();
			warnAboutMoves(differences, warnings);
			if (options.isDryRun() || tooLarge.isPresent()) {
				long revision = tooLarge.isPresent()
						? importInParts(command, stored, differences, options.isDryRun(), warnings, response) : 0;
				return new ImportReport(options.isDryRun(), ImportOptions.planFor(stored.latestRevision()), revision,
						countUnchanged(sources, changes), changes, warnings);
			}
			Imported imported = this.operations.execute(command, response);
			ChangeResult result = imported.changes();
			if (!result.conflicts().isEmpty()) {
				throw ApiException.conflicts(result.conflicts());
			}
			if (imported.previousRevision() != stored.latestRevision()) {
				// This is a replay, or another write came between the query and the
				// command
				changes = changesOf(result.revision(), contents, warnings);
			}
			return new ImportReport(false, ImportOptions.planFor(imported.previousRevision()), result.revision(),
					countUnchanged(sources, changes), changes, warnings);
		});
	}

	/**
	 * Apply an export that exceeds one revision. Only the differences are sent, so
	 * repeating the request continues where it stopped.
	 * @return the last revision, or 0 if nothing was written
	 */
	private long importInParts(ImportSources command, ConfigSources stored, List<Difference> differences,
			boolean dryRun, List<Warning> warnings, HttpServletResponse response) {
		List<ApplyChanges> parts = this.size.split(command, differences);
		if (parts.size() > 1) {
			warnings.add(new Warning(null, null,
					"The import is too large to be atomic, and takes %s revisions. Clients can see a part of it"
						.formatted(parts.size())));
		}
		if (dryRun) {
			return 0;
		}
		List<ChangeResult.Conflict> conflicts = command.conflictsWith(stored);
		if (!conflicts.isEmpty()) {
			throw ApiException.conflicts(conflicts);
		}
		long revision = 0;
		for (ApplyChanges part : parts) {
			try {
				revision = this.operations.apply(part, response).revision();
			}
			catch (RuntimeException ex) {
				throw (revision != 0) ? stoppedAfter(revision, ex) : ex;
			}
		}
		return revision;
	}

	/**
	 * The response to the failure itself would say that nothing was changed.
	 */
	private static ApiException stoppedAfter(long revision, RuntimeException failure) {
		return ApiException.of(HttpStatus.INTERNAL_SERVER_ERROR,
				"Only a part of the import was applied, up to the revision %s. To import the rest, repeat the request without 'plan'. The next part failed with: %s"
					.formatted(revision, (failure instanceof ApiException refusal) ? refusal.getBody().getDetail()
							: failure.getMessage()));
	}

	private static int countUnchanged(Map<SourceName, Map<String, Property>> sources, List<Item> changes) {
		Set<EntryId> unchanged = new HashSet<>();
		sources.forEach((source, properties) -> properties.keySet().forEach((key) -> unchanged.add(source.entry(key))));
		changes.forEach((item) -> unchanged.remove(new EntryId(item.application(), item.profile(), item.key())));
		return unchanged.size();
	}

	/**
	 * The Config Server's ciphertexts are neither authenticated nor bound to an entry.
	 * Only a user who may read the resulting secrets may have them decrypted.
	 */
	private void requirePermission(SourceName source, Map<String, Property> properties) {
		this.permissions.require(Role.EDITOR, source.application());
		if (properties.values().stream().anyMatch(CipherValues::isLegacySecret)) {
			this.permissions.require(Role.CLIENT, source.application());
		}
	}

	private SourceContent contentOf(SourceName source, Map<String, Property> properties,
			Map<String, ConfigEntry> stored, ImportOptions options, Secrets.Encryptor encryptor,
			List<Warning> warnings) {
		LinkedHashMap<String, String> texts = new LinkedHashMap<>();
		Map<String, String> encryptionKeys = new HashMap<>();
		Set<String> secretKeys = secretKeys(properties, stored, options);
		properties.forEach((key, property) -> {
			EntryId id = source.entry(key);
			Content content;
			if (CipherValues.isExportedSecret(property)) {
				content = this.cipherValues.exportedSecret(id, property);
			}
			else if (CipherValues.isLegacySecret(property)) {
				content = encryptor.encrypt(id, this.cipherValues.legacySecret(id, property));
			}
			else if (secretKeys.contains(key)) {
				content = encryptor.encrypt(id, CipherValues.plainValue(property));
			}
			else {
				content = Content.plain(CipherValues.plainValue(property));
			}
			texts.put(key, content.text());
			if (content.encryptionKey() != null) {
				encryptionKeys.put(key, content.encryptionKey());
			}
			if (!property.written().equals(property.value())) {
				warnings.add(changedValue(key, property, content.secret()));
			}
		});
		return new SourceContent(source.application(), source.profile(), texts, encryptionKeys);
	}

	/**
	 * Return the keys whose values must be encrypted. Two spellings that have one value
	 * from the file are both secret if one is.
	 */
	private static Set<String> secretKeys(Map<String, Property> properties, Map<String, ConfigEntry> stored,
			ImportOptions options) {
		Set<Object> storedSecrets = stored.values()
			.stream()
			.filter((entry) -> entry.content().secret())
			.map((entry) -> Overrides.nameOf(entry.key()))
			.collect(Collectors.toSet());
		Predicate<String> secret = (key) -> (stored.containsKey(key) ? stored.get(key).content().secret()
				: storedSecrets.contains(Overrides.nameOf(key)))
				|| options.secretPatterns().stream().anyMatch((pattern) -> matches(pattern, key));
		return properties.keySet()
			.stream()
			.collect(Collectors.groupingBy((key) -> List.of(Overrides.nameOf(key), properties.get(key))))
			.values()
			.stream()
			.filter((spellings) -> spellings.stream().anyMatch(secret))
			.flatMap(List::stream)
			.collect(Collectors.toSet());
	}

	/**
	 * A file replaces a whole list, but usually lacks the secrets in it on purpose. A
	 * secret may only give way to one whose key has the same words.
	 */
	private static void requireSecretsKept(List<Difference> differences, List<SourceContent> contents) {
		Set<EntryId> imported = new HashSet<>();
		contents.forEach((source) -> source.encryptionKeys()
			.keySet()
			.forEach((key) -> imported.add(dashed(new EntryId(source.application(), source.profile(), key)))));
		for (Difference difference : differences) {
			Content previous = difference.previous();
			if (difference.next() == null && previous != null && previous.secret()
					&& !imported.contains(dashed(difference.id()))) {
				throw ApiException.of(HttpStatus.CONFLICT,
						"The file replaces the list or the spelling of the secret '%s'. Add that key to the file, or delete it first. Nothing was changed"
							.formatted(difference.id().path()));
			}
		}
	}

	private static EntryId dashed(EntryId id) {
		return new EntryId(id.application(), id.profile(), DataObjectPropertyName.toDashedForm(id.key()));
	}

	/**
	 * Only a placeholder with the canonical name finds a key in another spelling.
	 */
	private static void requirePlaceholdersKept(List<Difference> differences, ConfigSources stored) {
		Map<EntryId, @Nullable Content> after = new HashMap<>();
		stored.listings()
			.forEach(
					(listing) -> listing.entries().values().forEach((entry) -> after.put(entry.id(), entry.content())));
		differences.forEach((difference) -> after.put(difference.id(), difference.next()));
		after.forEach((id, content) -> {
			for (String key : (content != null) ? ImportedFiles.placeholdersIn(content.text()) : List.<String>of()) {
				EntryId needed = new EntryId(id.application(), id.profile(), key);
				if (after.containsKey(needed) && after.get(needed) == null && !ConfigurationPropertyName.isValid(key)) {
					throw ApiException.of(HttpStatus.CONFLICT,
							"The file replaces '%s', so the placeholder in '%s' would no longer find it. Use one spelling. Nothing was changed"
								.formatted(key, id.path()));
				}
			}
		});
	}

	private static boolean matches(String pattern, String key) {
		return PatternMatchUtils.simpleMatchIgnoreCase(pattern, key) || PatternMatchUtils
			.simpleMatch(DataObjectPropertyName.toDashedForm(pattern), DataObjectPropertyName.toDashedForm(key));
	}

	private static Warning changedValue(String key, Property property, boolean secret) {
		String change = secret ? "The secret is not read as it is written"
				: "The value %s is read as '%s'".formatted(property.written(), property.value());
		return new Warning(property.position().file(), key, change + ". Quote it to keep it");
	}

	private static void warnAboutMoves(List<Difference> differences, List<Warning> warnings) {
		differences.stream()
			.filter((difference) -> Objects.equals(difference.previous(), difference.next()))
			.map(Difference::id)
			.forEach((id) -> warnings.add(new Warning(null, id.key(),
					"The key keeps its value, but moves so that '%s/%s' has the order of the file"
						.formatted(id.application(), id.profile()))));
	}

	private static void warnAboutUnusedPatterns(ImportOptions options, List<SourceContent> contents,
			List<Warning> warnings) {
		for (String pattern : options.secretPatterns()) {
			if (contents.stream()
				.flatMap((source) -> source.encryptionKeys().keySet().stream())
				.noneMatch((key) -> matches(pattern, key))) {
				warnings.add(new Warning(null, null, "No key matches '" + pattern + "' in the parameter 'secret'"));
			}
		}
	}

	/**
	 * Look up what a revision changed. It has been committed, so a failure here must not
	 * fail the request.
	 */
	private List<Item> changesOf(long revision, List<SourceContent> contents, List<Warning> warnings) {
		if (revision == 0) {
			return List.of();
		}
		String reason = "The audit log no longer has them";
		try {
			List<Replaced> found = this.imports.replacedBy(revision);
			if (!found.isEmpty()) {
				Map<SourceName, SourceContent> sources = contents.stream()
					.collect(Collectors.toMap((source) -> new SourceName(source.application(), source.profile()),
							(source) -> source));
				return found.stream().map((replaced) -> {
					EntryId id = replaced.change().id();
					SourceContent source = Objects
						.requireNonNull(sources.get(new SourceName(id.application(), id.profile())));
					KeyChange.Type type = replaced.change().type();
					boolean onlyMoved = type == KeyChange.Type.UPDATED && !source.texts().containsKey(id.key());
					return Item.of(id, type, replaced.previous(),
							onlyMoved ? replaced.previous() : source.get(id.key()));
				}).toList();
			}
		}
		catch (ReplicaUnavailableException | CommandRejectedException ex) {
			reason = ex.getMessage();
		}
		warnings.add(new Warning(null, null, "The import was applied, but its changes cannot be listed. " + reason));
		return List.of();
	}

}
