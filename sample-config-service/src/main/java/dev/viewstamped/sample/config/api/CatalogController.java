package dev.viewstamped.sample.config.api;

import java.util.List;

import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.store.Catalog.ListSources;
import dev.viewstamped.sample.config.store.Catalog.Search;
import dev.viewstamped.sample.config.store.Catalog.SearchStep;
import dev.viewstamped.sample.config.store.ConfigEntry;
import dev.viewstamped.sample.config.store.Scope;
import dev.viewstamped.sample.config.store.Source;
import dev.viewstamped.sample.config.web.HttpOperations;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that browses and searches the applications that the user may read.
 */
@RestController
@RequestMapping(path = "/api/v1", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "Entries")
class CatalogController {

	private final HttpOperations operations;

	private final Permissions permissions;

	CatalogController(HttpOperations operations, Permissions permissions) {
		this.operations = operations;
		this.permissions = permissions;
	}

	@GetMapping("/configs")
	@Operation(summary = "List the applications and their profiles")
	@ConsistentRead
	Sources sources(HttpServletRequest request, HttpServletResponse response) {
		Scope scope = this.permissions.requireForAny(Role.READER);
		return new Sources(this.operations.query(new ListSources(scope), request, response));
	}

	@GetMapping("/search")
	@Operation(summary = "Search names and plain values, ignoring case",
			description = "For the next page, pass nextAfter as the parameter after.")
	@ConsistentRead
	Matches search(@RequestParam("q") String text, @RequestParam(defaultValue = "") String after,
			@RequestParam(defaultValue = PageSize.DEFAULT) int size, HttpServletRequest request,
			HttpServletResponse response) {
		Scope scope = this.permissions.requireForAny(Role.READER);
		SearchStep step = new SearchStep(List.of(), after);
		while (step.entries().isEmpty() && step.resumeAfter() != null) {
			step = this.operations.query(new Search(scope, text, step.resumeAfter(), PageSize.require(size)), request,
					response);
		}
		// The position of the scan could name an entry that the user may not see
		List<ConfigEntry> found = step.entries();
		return new Matches(found.stream().map(Entry::of).toList(),
				(step.resumeAfter() != null) ? found.get(found.size() - 1).id().path() : null);
	}

	record Sources(List<Source> sources) {

	}

	record Matches(List<Entry> entries, @Nullable String nextAfter) {

	}

}
