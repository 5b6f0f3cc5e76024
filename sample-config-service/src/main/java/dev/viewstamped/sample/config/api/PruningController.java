package dev.viewstamped.sample.config.api;

import java.util.List;

import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.store.EntryId;
import dev.viewstamped.sample.config.store.Names;
import dev.viewstamped.sample.config.store.Versions.PruneHistory;
import dev.viewstamped.sample.config.store.Versions.PruningStep;
import dev.viewstamped.sample.config.web.ApiException;
import dev.viewstamped.sample.config.web.HttpOperations;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller that discards earlier versions. Current values are not affected. A
 * large history takes several commands, so a request that fails halfway can be repeated.
 */
@RestController
@RequestMapping(path = "/api/v1/history", produces = MediaType.APPLICATION_JSON_VALUE)
@Tag(name = "History")
class PruningController {

	private static final String RETAIN = "The parameter retain is the number of earlier versions to retain for each key.";

	private final HttpOperations operations;

	private final Permissions permissions;

	PruningController(HttpOperations operations, Permissions permissions) {
		this.operations = operations;
		this.permissions = permissions;
	}

	@DeleteMapping
	@Operation(summary = "Prune the history of all applications", description = RETAIN)
	Pruned pruneAll(@RequestParam int retain, HttpServletResponse response) {
		this.permissions.requireForAll(Role.OPERATOR);
		return prune(List.of(), retain, response);
	}

	@DeleteMapping("/{application}")
	@Operation(summary = "Prune the history of an application", description = RETAIN)
	Pruned pruneApplication(@PathVariable String application, @RequestParam int retain, HttpServletResponse response) {
		Names.require("application", application);
		this.permissions.require(Role.OPERATOR, application);
		return prune(List.of(application), retain, response);
	}

	@DeleteMapping("/{application}/{profile}")
	@Operation(summary = "Prune the history of a profile", description = RETAIN)
	Pruned pruneProfile(@PathVariable String application, @PathVariable String profile, @RequestParam int retain,
			HttpServletResponse response) {
		Names.require("application", application);
		Names.require("profile", profile);
		this.permissions.require(Role.OPERATOR, application);
		return prune(List.of(application, profile), retain, response);
	}

	@DeleteMapping("/{application}/{profile}/{key}")
	@Operation(summary = "Prune the history of an entry", description = RETAIN)
	Pruned pruneEntry(@PathVariable String application, @PathVariable String profile, @PathVariable String key,
			@RequestParam int retain, HttpServletResponse response) {
		EntryId id = EntryId.of(application, profile, key);
		this.permissions.require(Role.OPERATOR, application);
		return prune(List.of(id.application(), id.profile(), id.key()), retain, response);
	}

	private Pruned prune(List<String> names, int retain, HttpServletResponse response) {
		if (retain < 0) {
			throw ApiException.badRequest("The parameter 'retain' must not be negative, but is " + retain);
		}
		long discarded = 0;
		String after = null;
		do {
			PruningStep step = this.operations.execute(new PruneHistory(names, retain, after, this.permissions.user()),
					response);
			discarded += step.discarded();
			after = step.resumeAfter();
		}
		while (after != null);
		return new Pruned(discarded);
	}

	record Pruned(long discarded) {

	}

}
