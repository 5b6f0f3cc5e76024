package dev.viewstamped.sample.config.file;

import java.nio.charset.Charset;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import dev.viewstamped.sample.config.store.FindSources;
import dev.viewstamped.sample.config.store.Names;
import dev.viewstamped.sample.config.store.Overrides;
import dev.viewstamped.sample.config.web.ApiException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.StringUtils;

/**
 * Merges the documents of imported files into sources, with the precedence that they have
 * for a client of the Config Server.
 */
final class ImportedFiles {

	static final String DEFAULT_PROFILE_WARNING = "The profile 'default' applies to all clients here. "
			+ "The Config Server applies it only to clients without another profile";

	private static final String ON_PROFILE = "spring.config.activate.onprofile";

	private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]++)");

	private static final Map<String, String> REFUSED_KEYS = Map.of("spring.profiles.active",
			"spring.profiles.active keeps clients from starting. Remove it, and set it in the client",
			"spring.profiles", "Spring Boot no longer supports spring.profiles. Use spring.config.activate.on-profile",
			"spring.config.activate.oncloudplatform",
			"spring.config.activate.on-cloud-platform fits no profile. Move the document to a profile");

	private static final Set<String> UNEVALUATED_KEYS = Set.of("spring.profiles.include", "spring.profiles.default",
			"spring.config.import", ON_PROFILE);

	/** The documents of each source, highest precedence first. */
	private final SortedMap<SourceName, Deque<Map<String, Property>>> documents = new TreeMap<>();

	/** The values that have a profile because of their document, not their file name. */
	private final Set<Property> activated = new HashSet<>();

	/** The keys that placeholders in the values refer to. */
	private final Set<String> placeholders = new HashSet<>();

	private final Set<Warning> warnings = new LinkedHashSet<>();

	private final Expansion expansion;

	private final FileParser parser;

	private boolean exported = true;

	private ImportedFiles(ImportProperties limits, @Nullable Charset charset) {
		this.expansion = new Expansion(limits);
		this.parser = new FileParser(this.expansion, charset, this.warnings::add);
	}

	static ImportedFiles ofFile(SourceName source, PropertyFormat format, byte[] content, @Nullable Charset charset,
			ImportProperties limits) {
		ImportedFiles files = new ImportedFiles(limits, charset);
		files.add(null, source, format, content);
		return files;
	}

	/**
	 * Read a Config Server directory.
	 * @param applications the names that the user has declared to be applications
	 * @param included selects the applications to import
	 */
	static ImportedFiles ofArchive(byte[] zip, Collection<String> applications, Predicate<String> included,
			@Nullable Charset charset, ImportProperties limits) {
		ImportedFiles files = new ImportedFiles(limits, charset);
		List<Archive.File> found = new Archive(zip, limits).files(applications, files.warnings::add);
		for (Archive.File file : found) {
			if (included.test(file.source().application())) {
				files.add(file.path(), file.source(), file.format(), file.content());
			}
		}
		if (files.documents.isEmpty() && !found.isEmpty()) {
			throw ApiException.badRequest("The parameter 'only' matches no application in the archive");
		}
		files.warnAboutChangedPrecedence();
		return files;
	}

	private void add(@Nullable String file, SourceName source, PropertyFormat format, byte[] content) {
		Deque<Map<String, Property>> own = documentsOf(source);
		List<Map<String, Property>> parsed = this.parser.parse(file, format, content);
		// An export has the entries as they were stored, whatever their keys
		boolean literal = parsed.size() <= 1 && SourceName.ofComment(content).isPresent();
		this.exported &= literal;
		for (Map<String, Property> document : parsed) {
			Set<String> profiles = literal ? Set.of() : removeProfiles(document, source);
			document.forEach((key, property) -> checkReservedKey(key, property, literal));
			document.values().forEach((property) -> this.placeholders.addAll(placeholdersIn(property.value())));
			if (profiles.isEmpty() || source.hasProfile()) {
				own.push(document);
				continue;
			}
			this.activated.addAll(document.values());
			for (String profile : profiles) {
				if (profiles.size() > 1) {
					this.expansion.add(profile.length(), 0, Position.of(file));
					document.forEach((key, property) -> this.expansion.add(key.length() + property.value().length(), 0,
							property.position()));
				}
				documentsOf(new SourceName(source.application(), profile)).push(document);
			}
		}
		requireProfilesLast(parsed);
	}

	/**
	 * Return the keys that the placeholders in a value refer to.
	 */
	static List<String> placeholdersIn(String value) {
		return PLACEHOLDER.matcher(value).results().map((found) -> found.group(1)).toList();
	}

	/**
	 * Spring Boot prefers the later document, whereas a client prefers the profile.
	 */
	private void requireProfilesLast(List<Map<String, Property>> documents) {
		Overrides later = new Overrides();
		for (Map<String, Property> document : documents.reversed()) {
			if (document.values().stream().noneMatch(this.activated::contains)) {
				later.add(document.keySet());
				continue;
			}
			String key = later.of(document.keySet()).keySet().stream().findFirst().orElse(null);
			if (key != null) {
				throw Objects.requireNonNull(document.get(key))
					.position()
					.invalid(
							("the key '%s' is set for a profile, and again in a later document for all profiles. Spring Boot would use the later value, "
									+ "but a client the profile's. Delete the key here, or move this document to the end")
								.formatted(key));
			}
		}
	}

	private Deque<Map<String, Property>> documentsOf(SourceName source) {
		return this.documents.computeIfAbsent(source, (name) -> new ArrayDeque<>());
	}

	/**
	 * As in Spring Boot, the keys of a document come before those of the documents that
	 * it overrides.
	 */
	private Map<String, Property> merge(Deque<Map<String, Property>> documents) {
		Map<String, Property> entries = new LinkedHashMap<>();
		Overrides overrides = new Overrides();
		for (Map<String, Property> document : documents) {
			Map<String, String> overridden = overrides.add(document.keySet());
			document.forEach((key, property) -> {
				String winner = overridden.get(key);
				if (winner == null) {
					entries.put(key, property);
				}
				else {
					Map<String, String> copies = overrides.copiesFor(key);
					copies.forEach((copy, original) -> entries.putIfAbsent(copy,
							Objects.requireNonNull(entries.get(original))));
					boolean respelled = !winner.equals(key) && Overrides.nameOf(winner).equals(Overrides.nameOf(key));
					if (respelled) {
						requireNoPlaceholderFor(key, winner, property);
					}
					if (!copies.isEmpty() || (respelled && !entries.containsKey(key))) {
						this.warnings.add(new Warning(property.position().file(), key,
								"Spring Boot gives the key the value of '%s'. ".formatted(winner) + (copies.isEmpty()
										? "It is left out"
										: "Both are imported with it, because they may be keys of a map. Delete this one if they are not")));
					}
				}
			});
		}
		return entries;
	}

	/**
	 * Only a placeholder with the canonical name finds a key in another spelling.
	 */
	private void requireNoPlaceholderFor(String key, String winner, Property property) {
		if (this.placeholders.contains(key) && !ConfigurationPropertyName.isValid(key)) {
			throw property.position()
				.invalid(
						"the key '%s' is overridden by '%s', so a placeholder would no longer find it. Use one spelling"
							.formatted(key, winner));
		}
	}

	/**
	 * Remove the condition from a document.
	 * @return the profiles that the document is for, or none if it has no condition
	 */
	private Set<String> removeProfiles(Map<String, Property> document, SourceName source) {
		Set<String> profiles = new LinkedHashSet<>();
		Position position = Position.of(null);
		for (String key : List.copyOf(document.keySet())) {
			if (canonical(key).equals(ON_PROFILE)) {
				Property condition = Objects.requireNonNull(document.remove(key));
				for (String profile : StringUtils.tokenizeToStringArray(condition.value(), ",")) {
					if (!Names.isName(profile)) {
						throw condition.position()
							.invalid(
									"the profile expression '%s' fits no single profile. Move the document to the profiles that it is for"
										.formatted(StringUtils.truncate(profile)));
					}
					if (profile.equals(FindSources.ALL_PROFILES)) {
						this.warnings.add(new Warning(condition.position().file(), key, DEFAULT_PROFILE_WARNING));
					}
					profiles.add(profile);
					position = condition.position();
				}
			}
		}
		if (source.hasProfile() && !profiles.isEmpty() && !profiles.contains(source.profile())) {
			throw position.invalid("the document is for the profile '%s', but the file is imported as '%s'. "
				.formatted(profiles.iterator().next(), source)
					+ "A file with documents for several profiles must have the profile 'default'");
		}
		return profiles;
	}

	private void checkReservedKey(String key, Property property, boolean literal) {
		String name = canonical(key);
		String refusal = REFUSED_KEYS.get(name);
		if (refusal != null && !literal) {
			throw property.position().invalid(refusal);
		}
		if (refusal != null || UNEVALUATED_KEYS.contains(name)) {
			this.warnings.add(new Warning(property.position().file(), key,
					"This service passes the key to clients and does not evaluate it, which can keep them from starting. Set it in the client instead"));
		}
	}

	/**
	 * Return whether a key is refused or evaluated, unless its file names its source.
	 */
	static boolean isReserved(String key) {
		return REFUSED_KEYS.containsKey(canonical(key)) || canonical(key).equals(ON_PROFILE);
	}

	private static String canonical(String key) {
		return Names.withoutIndex(key).toLowerCase(Locale.ROOT).replace("-", "").replace("_", "");
	}

	/**
	 * The Config Server ranks a document for a profile below all files for that profile,
	 * even the shared one. This service cannot tell it from the application's own file.
	 */
	private void warnAboutChangedPrecedence() {
		Map<SourceName, Map<String, Property>> sources = sources();
		sources.forEach((source, entries) -> {
			SourceName shared = new SourceName(FindSources.ALL_APPLICATIONS, source.profile());
			Map<String, Property> sharedEntries = sources.getOrDefault(shared, Map.of());
			entries.forEach((key, property) -> {
				Property other = sharedEntries.get(key);
				if (other != null && source.hasProfile() && this.activated.contains(property)
						&& !this.activated.contains(other)) {
					this.warnings.add(new Warning(property.position().file(), key,
							"Clients receive the value of '%s', whereas the Config Server prefers the file of '%s' to a document with on-profile"
								.formatted(source, shared)));
				}
			});
		});
	}

	SortedMap<SourceName, Map<String, Property>> sources() {
		SortedMap<SourceName, Map<String, Property>> sources = new TreeMap<>();
		this.documents.forEach((source, documents) -> sources.put(source, merge(documents)));
		return sources;
	}

	/**
	 * Return whether all files have the form that this service exports.
	 */
	boolean areExported() {
		return this.exported;
	}

	Set<Warning> warnings() {
		return this.warnings;
	}

}
