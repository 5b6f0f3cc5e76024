package dev.viewstamped.sample.config.cloud;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

import dev.viewstamped.sample.config.file.PropertyFormat;
import dev.viewstamped.sample.config.store.FindEntries;
import dev.viewstamped.sample.config.store.FindSources;
import dev.viewstamped.sample.config.store.Names;
import dev.viewstamped.sample.config.web.HttpOperations;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that provides the endpoints of Spring Cloud Config Server, for
 * applications that use the Spring Cloud Config client.
 */
@RestController
@RequestMapping("/config-server")
class ConfigServerController {

	private static final String V2_JSON = "application/vnd.spring-cloud.config-server.v2+json";

	private static final String EXTENSION = "properties|ya?ml|json";

	private static final String FILE = "{file:.+-.+}.{extension:" + EXTENSION + "}";

	/**
	 * Prevents {@code /main/orders-dev.yml} from being parsed as an application and a
	 * profile.
	 */
	private static final String NOT_A_FILE = "(?!.*\\.(?:" + EXTENSION + ")$).*";

	private final HttpOperations operations;

	ConfigServerController(HttpOperations operations) {
		this.operations = operations;
	}

	@GetMapping(path = { "/{applications}/{profiles:" + NOT_A_FILE + "}", "/{applications}/{profiles}/{label}" },
			produces = { MediaType.APPLICATION_JSON_VALUE, V2_JSON })
	CloudEnvironment environment(@PathVariable String applications, @PathVariable String profiles,
			@PathVariable(required = false) @Nullable String label, HttpServletRequest request,
			HttpServletResponse response) {
		String names = decodeSlashes(applications);
		List<String> profileNames = List.of(profiles.split(",", -1));
		profileNames.forEach((profile) -> Names.require("profile", profile));
		FindSources query = FindSources.of(List.of(names.split(",")), profileNames);
		return CloudEnvironment.of(names, profileNames, (label != null) ? decodeSlashes(label) : null,
				this.operations.queryWithStaleFallback(query, request, response));
	}

	@GetMapping({ "/" + FILE, "/{label}/" + FILE })
	ResponseEntity<byte[]> file(@PathVariable String file, @PathVariable String extension,
			@RequestParam(defaultValue = "true") boolean resolvePlaceholders, HttpServletRequest request,
			HttpServletResponse response) {
		FindEntries parseFileName = parseFileName(file, request, response);
		CloudEnvironment environment = environment(parseFileName.application(), parseFileName.profile(), null, request,
				response);
		SortedMap<String, String> properties = EffectiveProperties.merge(environment.propertySources());
		PropertyFormat format = PropertyFormat.ofExtension(extension);
		String content = format
			.write(resolvePlaceholders ? EffectiveProperties.resolvePlaceholders(properties) : properties);
		return ResponseEntity.ok().contentType(format.mediaType()).body(content.getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Split a file name into application and profile. The name is split at its last
	 * hyphen, unless only a different split has entries, such as the profile
	 * {@code eu-west} in {@code orders-eu-west}.
	 */
	private FindEntries parseFileName(String file, HttpServletRequest request, HttpServletResponse response) {
		List<FindEntries> candidates = new ArrayList<>();
		for (int hyphen = file.lastIndexOf('-'); hyphen > 0; hyphen = file.lastIndexOf('-', hyphen - 1)) {
			candidates.add(new FindEntries(file.substring(0, hyphen), file.substring(hyphen + 1)));
		}
		if (candidates.size() == 1 || !Names.isName(file)) {
			return candidates.get(0);
		}
		return this.operations.queryWithStaleFallback(new FindSources(candidates), request, response)
			.listings()
			.stream()
			.filter((listing) -> !listing.entries().isEmpty())
			.map((listing) -> new FindEntries(listing.application(), listing.profile()))
			.findFirst()
			.orElse(candidates.get(0));
	}

	/**
	 * Decode Spring Cloud Config's escape sequence for a slash in a path segment.
	 */
	private static String decodeSlashes(String segment) {
		return segment.replace("(_)", "/");
	}

}
