package dev.viewstamped.sample.config.cloud;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import dev.viewstamped.QueryResult;
import dev.viewstamped.sample.config.cloud.CloudEnvironment.PropertySource;
import dev.viewstamped.sample.config.file.PropertyFormat;
import dev.viewstamped.sample.config.file.RenderedFiles;
import dev.viewstamped.sample.config.secret.Secrets;
import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.store.AuditLog.RecordAction;
import dev.viewstamped.sample.config.store.ConfigEntry;
import dev.viewstamped.sample.config.store.ConfigListing;
import dev.viewstamped.sample.config.store.ConfigSources;
import dev.viewstamped.sample.config.store.FindEntries;
import dev.viewstamped.sample.config.store.FindSources;
import dev.viewstamped.sample.config.store.Names;
import dev.viewstamped.sample.config.store.Scope;
import dev.viewstamped.sample.config.watch.Position;
import dev.viewstamped.sample.config.web.ApiException;
import dev.viewstamped.sample.config.web.HttpOperations;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that provides the endpoints of Spring Cloud Config Server, for
 * applications that use the Spring Cloud Config client.
 */
@RestController
@RequestMapping("/config-server")
@Tag(name = "Spring Cloud Config")
class ConfigServerController {

	private static final String V2_JSON = "application/vnd.spring-cloud.config-server.v2+json";

	private static final String EXTENSION = "properties|ya?ml|json";

	private static final String FILE = "{file:.+-.+}.{extension:" + EXTENSION + "}";

	/**
	 * Prevents {@code /main/orders-dev.yml} from being parsed as an application and a
	 * profile.
	 */
	private static final String NOT_A_FILE = "(?!.*\\.(?:" + EXTENSION + ")$).*";

	/**
	 * The header in which a refreshing client sends the ID of the event that it reacts
	 * to.
	 */
	private static final String STATE_HEADER = "X-Config-State";

	/**
	 * The property that tells such a client from which state a source was read.
	 */
	private static final String POSITION_PROPERTY = "config.client.position";

	private static final int MAX_NAMES = 50;

	private final HttpOperations operations;

	private final Permissions permissions;

	private final Secrets secrets;

	private final RenderedFiles<FileRequest> files = new RenderedFiles<>(FileRequest::render);

	ConfigServerController(HttpOperations operations, Permissions permissions, Secrets secrets) {
		this.operations = operations;
		this.permissions = permissions;
		this.secrets = secrets;
	}

	@GetMapping(path = { "/{applications}/{profiles:" + NOT_A_FILE + "}", "/{applications}/{profiles}/{label}" },
			produces = { MediaType.APPLICATION_JSON_VALUE, V2_JSON })
	@Operation(summary = "Read the property sources of an application, as a Config Server sends them")
	CloudEnvironment environment(@PathVariable String applications, @PathVariable String profiles,
			@PathVariable(required = false) @Nullable String label,
			@RequestHeader(name = STATE_HEADER, defaultValue = "") String state, HttpServletRequest request,
			HttpServletResponse response) {
		QueryResult<ConfigSources> result = read(applications, profiles, request, response);
		List<PropertySource> sources = Position.parse(state)
			.map((awaited) -> sourcesForRefresh(result, awaited, applications))
			.orElseGet(() -> knownSources(result.value(), applications));
		recordRead(result.value(), applications, request, response);
		long revision = result.value().latestRevision();
		return new CloudEnvironment(decodeSlashes(applications), split(profiles),
				(label != null) ? decodeSlashes(label) : null, (revision != 0) ? Long.toString(revision) : null, "",
				sources);
	}

	@GetMapping({ "/" + FILE, "/{label}/" + FILE })
	@Operation(summary = "Read the effective properties of an application as a file")
	ResponseEntity<byte[]> file(@PathVariable String file, @PathVariable String extension,
			@RequestParam(defaultValue = "true") boolean resolvePlaceholders, HttpServletRequest request,
			HttpServletResponse response) {
		FindEntries names = parseFileName(file, request, response);
		ConfigSources sources = read(names.application(), names.profile(), request, response).value();
		List<PropertySource> known = knownSources(sources, names.application());
		List<String> keys = known.stream().flatMap((source) -> source.source().keySet().stream()).toList();
		PropertyFormat format = PropertyFormat.ofExtension(extension);
		byte[] content = this.files.get(new FileRequest(known, keys, format, resolvePlaceholders), keys.size());
		recordRead(sources, names.application(), request, response);
		return ResponseEntity.ok().contentType(format.mediaType()).body(content);
	}

	private QueryResult<ConfigSources> read(String applications, String profiles, HttpServletRequest request,
			HttpServletResponse response) {
		List<String> applicationNames = applicationNames(applications);
		List<String> profileNames = split(profiles);
		profileNames.forEach((profile) -> Names.require("profile", profile));
		applicationNames.forEach((application) -> this.permissions.require(Role.READER, application));
		return this.operations.queryWithStaleFallback(FindSources.of(applicationNames, profileNames), request,
				response);
	}

	/**
	 * Return every source that has ever had an entry. Those that are now empty are
	 * included, because a client never removes a source on refresh.
	 */
	private List<PropertySource> knownSources(ConfigSources sources, String applications) {
		return sources.listings()
			.stream()
			.filter((listing) -> listing.revision() != 0)
			.map((listing) -> decrypt(listing, applications))
			.toList();
	}

	/**
	 * Return all requested sources, each with its position. The client may hold a source
	 * that this group has never known, if the group was restored from a backup.
	 */
	private List<PropertySource> sourcesForRefresh(QueryResult<ConfigSources> result, Position awaited,
			String applications) {
		Position position = Position.of(result);
		if (!position.includes(awaited)) {
			// The client then tries its next URI
			throw ApiException.of(HttpStatus.SERVICE_UNAVAILABLE,
					"This instance is at %s, but the header %s asks for %s. Try again, or use another instance"
						.formatted(position, STATE_HEADER, awaited));
		}
		return result.value()
			.listings()
			.stream()
			.map((listing) -> decrypt(listing, applications).with(POSITION_PROPERTY, position.toString()))
			.toList();
	}

	/**
	 * A secret is never left out, because the value of a weaker source would then apply.
	 */
	private PropertySource decrypt(ConfigListing listing, String applications) {
		ownersOfSecrets(listing, applications)
			.forEach((application) -> this.permissions.require(Role.CLIENT, application));
		Map<String, String> values = new LinkedHashMap<>();
		listing.inOrder().forEach((entry) -> values.put(entry.key(), this.secrets.reveal(entry.id(), entry.content())));
		String suffix = listing.profile().equals(FindSources.ALL_PROFILES) ? "" : "-" + listing.profile();
		return new PropertySource(listing.application() + suffix, values, secretKeys(listing));
	}

	/**
	 * Record the secrets that a person is about to receive. If that fails, so does the
	 * request.
	 */
	private void recordRead(ConfigSources sources, String applications, HttpServletRequest request,
			HttpServletResponse response) {
		if (!this.permissions.isPerson(request)) {
			return;
		}
		for (ConfigListing listing : sources.listings()) {
			for (String application : ownersOfSecrets(listing, applications)) {
				this.operations.execute(new RecordAction(this.permissions.user(), "reveal", application,
						"Read the secrets of '%s/%s' at revision %s through /config-server: %s".formatted(
								listing.application(), listing.profile(), listing.revision(),
								String.join(", ", secretKeys(listing)))),
						response);
			}
		}
	}

	/**
	 * Return the applications that the secrets of a source belong to, if it has any. The
	 * shared secrets belong to each application that they apply to.
	 */
	private static List<String> ownersOfSecrets(ConfigListing listing, String applications) {
		if (secretKeys(listing).isEmpty()) {
			return List.of();
		}
		return listing.application().equals(FindSources.ALL_APPLICATIONS) ? applicationNames(applications)
				: List.of(listing.application());
	}

	private static Set<String> secretKeys(ConfigListing listing) {
		return listing.entries()
			.values()
			.stream()
			.filter((entry) -> entry.content().secret())
			.map(ConfigEntry::key)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	/**
	 * Split a file name into application and profile. The name is split at its last
	 * hyphen, unless only a different split has entries, such as the profile
	 * {@code eu-west} in {@code orders-eu-west}. Applications that the user may not read
	 * are ignored, so the result reveals nothing about them.
	 */
	private FindEntries parseFileName(String file, HttpServletRequest request, HttpServletResponse response) {
		List<FindEntries> splits = new ArrayList<>();
		for (int hyphen = file.lastIndexOf('-'); hyphen > 0; hyphen = file.lastIndexOf('-', hyphen - 1)) {
			splits.add(new FindEntries(file.substring(0, hyphen), file.substring(hyphen + 1)));
		}
		Scope readable = this.permissions.scope(Role.READER);
		List<FindEntries> candidates = splits.stream()
			.filter((split) -> applicationNames(split.application()).stream().allMatch(readable::includes))
			.toList();
		if (candidates.isEmpty()) {
			return splits.get(0);
		}
		if (candidates.size() == 1 || !Names.isName(file)) {
			return candidates.get(0);
		}
		return this.operations.queryWithStaleFallback(new FindSources(candidates), request, response)
			.value()
			.listings()
			.stream()
			.filter((listing) -> !listing.entries().isEmpty())
			.map((listing) -> new FindEntries(listing.application(), listing.profile()))
			.findFirst()
			.orElse(candidates.get(0));
	}

	private static List<String> applicationNames(String applications) {
		return split(decodeSlashes(applications)).stream().map(String::strip).toList();
	}

	private static List<String> split(String names) {
		List<String> split = List.of(names.split(",", -1));
		if (split.size() > MAX_NAMES) {
			throw ApiException.badRequest("The request lists %d applications or profiles, but at most %d are allowed"
				.formatted(split.size(), MAX_NAMES));
		}
		return split;
	}

	/**
	 * Decode Spring Cloud Config's escape sequence for a slash in a path segment.
	 */
	private static String decodeSlashes(String segment) {
		return segment.replace("(_)", "/");
	}

	/**
	 * All that a file depends on.
	 *
	 * @param keys the order of the keys, which equal sources need not share
	 */
	private record FileRequest(List<PropertySource> sources, List<String> keys, PropertyFormat format,
			boolean resolve) {

		byte[] render() {
			EffectiveProperties properties = new EffectiveProperties(this.sources);
			return this.format.write(this.resolve ? properties.resolved() : properties.unresolved())
				.getBytes(StandardCharsets.UTF_8);
		}

	}

}
