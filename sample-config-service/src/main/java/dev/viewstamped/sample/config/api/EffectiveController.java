package dev.viewstamped.sample.config.api;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.store.ConfigListing;
import dev.viewstamped.sample.config.store.ConfigSources;
import dev.viewstamped.sample.config.store.FindSources;
import dev.viewstamped.sample.config.store.Names;
import dev.viewstamped.sample.config.store.Overrides;
import dev.viewstamped.sample.config.store.Scope;
import dev.viewstamped.sample.config.web.HttpOperations;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that shows which entries an application receives for a profile.
 */
@RestController
@Tag(name = "Entries")
class EffectiveController {

	private final HttpOperations operations;

	private final Permissions permissions;

	EffectiveController(HttpOperations operations, Permissions permissions) {
		this.operations = operations;
		this.permissions = permissions;
	}

	@GetMapping(path = "/api/v1/effective/{application}/{profile}", produces = MediaType.APPLICATION_JSON_VALUE)
	@Operation(summary = "List the entries that an application receives for a profile, with those that they override",
			description = "The shared entries are left out unless the user may read them.")
	@ConsistentRead
	Collection<EffectiveEntry> list(@PathVariable String application, @PathVariable String profile,
			HttpServletRequest request, HttpServletResponse response) {
		Names.require("application", application);
		Names.require("profile", profile);
		this.permissions.require(Role.READER, application);
		Scope readable = this.permissions.scope(Role.READER);
		ConfigSources sources = this.operations.query(FindSources.of(List.of(application), List.of(profile)), request,
				response);
		Map<String, EffectiveEntry> effective = new TreeMap<>();
		Overrides overrides = new Overrides();
		for (ConfigListing listing : sources.listings()) {
			if (readable.includes(listing.application())) {
				Map<String, String> overridden = overrides.add(listing.entries().keySet());
				listing.entries().forEach((key, entry) -> {
					if (overridden.containsKey(key)) {
						Objects.requireNonNull(effective.get(overridden.get(key))).overridden().add(Entry.of(entry));
					}
					else {
						effective.put(key, new EffectiveEntry(Entry.of(entry), new ArrayList<>()));
					}
				});
			}
		}
		return effective.values();
	}

	record EffectiveEntry(Entry entry, List<Entry> overridden) {

	}

}
