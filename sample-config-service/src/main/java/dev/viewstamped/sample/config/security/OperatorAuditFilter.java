package dev.viewstamped.sample.config.security;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.store.AuditLog.RecordAction;
import dev.viewstamped.sample.config.store.FullState;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.boot.security.autoconfigure.actuate.web.servlet.EndpointRequest;
import org.springframework.http.HttpStatusCode;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.ContentCachingRequestWrapper;

/**
 * Records the write operations of the {@code vr} endpoint. An operator acts when the
 * group is in trouble, so the action neither waits for its record nor depends on it.
 */
class OperatorAuditFilter extends OncePerRequestFilter {

	private static final int MAX_BODY_BYTES = 400;

	private final RequestMatcher endpoint = EndpointRequest.to("vr");

	private final VrOperations operations;

	private final FullState fullState;

	private final Permissions permissions;

	OperatorAuditFilter(VrOperations operations, FullState fullState, Permissions permissions) {
		this.fullState = fullState;
		this.operations = operations;
		this.permissions = permissions;
	}

	@Override
	protected boolean shouldNotFilter(HttpServletRequest request) {
		return !CrossSiteFilter.isWrite(request) || !this.endpoint.matches(request);
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		ContentCachingRequestWrapper caching = new ContentCachingRequestWrapper(request, MAX_BODY_BYTES);
		String outcome = "failed";
		try {
			chain.doFilter(caching, response);
			outcome = request.isAsyncStarted() ? "started" : "status " + response.getStatus();
		}
		finally {
			// After a server error, the action may still have taken effect
			if (!HttpStatusCode.valueOf(response.getStatus()).is4xxClientError()) {
				record(describe(caching) + " (" + outcome + ")");
			}
		}
	}

	private static String describe(ContentCachingRequestWrapper request) {
		String query = (request.getQueryString() != null) ? "?" + request.getQueryString() : "";
		return "%s %s%s %s".formatted(request.getMethod(), request.getRequestURI(), query, request.getContentAsString())
			.replaceAll("[\\s\\p{Cntrl}]+", " ")
			.strip();
	}

	private void record(String description) {
		String user = this.permissions.user();
		String action = "Operator action" + ((user != null) ? " by " + user : "") + ": " + description;
		this.logger.info(action);
		CompletableFuture.completedFuture(new RecordAction(user, "operate", null, description))
			.thenCompose((command) -> this.fullState.makeRoomForAsync(() -> this.operations.submit(command)))
			.whenComplete((result, failure) -> {
				if (failure != null) {
					this.logger.warn(action + " may be missing from the audit log: " + failure.getMessage());
				}
			});
	}

}
