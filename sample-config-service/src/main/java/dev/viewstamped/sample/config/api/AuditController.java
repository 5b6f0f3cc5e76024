package dev.viewstamped.sample.config.api;

import java.util.List;

import dev.viewstamped.sample.config.security.Permissions;
import dev.viewstamped.sample.config.security.Role;
import dev.viewstamped.sample.config.store.AuditLog.AuditPage;
import dev.viewstamped.sample.config.store.AuditLog.FindAuditRecords;
import dev.viewstamped.sample.config.store.Names;
import dev.viewstamped.sample.config.store.Scope;
import dev.viewstamped.sample.config.web.HttpOperations;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * REST controller for the audit log.
 */
@RestController
@Tag(name = "History")
class AuditController {

	private final HttpOperations operations;

	private final Permissions permissions;

	AuditController(HttpOperations operations, Permissions permissions) {
		this.operations = operations;
		this.permissions = permissions;
	}

	@GetMapping(path = "/api/v1/audit", produces = MediaType.APPLICATION_JSON_VALUE)
	@Operation(summary = "Read the audit log of the applications that the user operates, newest first",
			description = "For the next page, pass nextBefore as the parameter before.")
	@ConsistentRead
	AuditPage page(@RequestParam(required = false) @Nullable String application,
			@RequestParam(required = false) @Nullable Long before,
			@RequestParam(defaultValue = PageSize.DEFAULT) int size, HttpServletRequest request,
			HttpServletResponse response) {
		Scope scope = this.permissions.requireForAny(Role.OPERATOR);
		if (application != null) {
			Names.require("application", application);
			this.permissions.require(Role.OPERATOR, application);
			scope = Scope.of(List.of(application));
		}
		return this.operations.query(new FindAuditRecords(scope, before, PageSize.require(size)), request, response);
	}

}
