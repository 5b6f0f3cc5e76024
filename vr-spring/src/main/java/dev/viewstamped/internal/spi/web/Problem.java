package dev.viewstamped.internal.spi.web;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ProblemDetail;
import org.springframework.web.ErrorResponse;

/**
 * A problem detail (RFC 9457) for one of the library's exceptions. Its text is fixed,
 * because the message of an exception may name the keys of a map or internal addresses.
 * It is written directly to the response, because rendering the application's error page
 * could call the group, which may be unavailable.
 *
 * @param status the HTTP status
 * @param code a machine-readable code
 * @param detail the text
 */
public record Problem(HttpStatus status, String code, String detail) {

	private static final Pattern HEADERS_OF_REPLACED_CONTENT = Pattern
		.compile("(?i)content-(?!security).*|location|etag|last-modified|expires|cache-control|retry-after");

	public static final Problem INVALID_CURSOR = new Problem(HttpStatus.BAD_REQUEST, "invalid-cursor",
			"The cursor is not valid.");

	public static final Problem DUPLICATE = new Problem(HttpStatus.CONFLICT, "unique-index-violation",
			"A value that must be unique is already in use.");

	public static final Problem INVALID_KEY = new Problem(HttpStatus.BAD_REQUEST, "invalid-idempotency-key",
			"The idempotency key must not be blank, and must have at most %s characters."
				.formatted(IdempotencyKey.MAX_LENGTH));

	public static final Problem REUSED_KEY = new Problem(HttpStatus.UNPROCESSABLE_CONTENT, "idempotency-key-reused",
			"The idempotency key was already used for a different request.");

	public static Problem of(VrException failure) {
		return switch (failure) {
			case CommandRejectedException rejected -> of(rejected.getReason());
			case ReplicaUnavailableException _ -> unavailable("unavailable");
			case CommandOutcomeUnknownException _ -> new Problem(HttpStatus.GATEWAY_TIMEOUT, "outcome-unknown",
					"The request may or may not have taken effect.");
			case CommandFailedException failed -> failed(failed.getCode());
			default -> failed("failure");
		};
	}

	private static Problem of(CommandRejectedException.Reason reason) {
		String code = reason.name().toLowerCase(Locale.ROOT).replace('_', '-');
		return switch (reason) {
			case BUSY -> new Problem(HttpStatus.TOO_MANY_REQUESTS, code, "The service is busy. Try again later.");
			case UNKNOWN_COMMAND, INDEX_INCOMPLETE -> unavailable(code);
			case TOO_LARGE ->
				new Problem(HttpStatus.CONTENT_TOO_LARGE, code, "The request or its result is too large.");
			case STATE_FULL -> new Problem(HttpStatus.INSUFFICIENT_STORAGE, code, "The storage is full.");
			case OTHER -> failed("rejected");
		};
	}

	private static Problem unavailable(String code) {
		return new Problem(HttpStatus.SERVICE_UNAVAILABLE, code,
				"The service is temporarily unavailable. Try again later.");
	}

	private static Problem failed(String code) {
		return new Problem(HttpStatus.INTERNAL_SERVER_ERROR, code, "The request failed.");
	}

	public ErrorResponse toResponse(Throwable failure) {
		ErrorResponse.Builder response = ErrorResponse.builder(failure, this.status, this.detail)
			.property("code", this.code);
		if (this.status == HttpStatus.SERVICE_UNAVAILABLE || this.status == HttpStatus.TOO_MANY_REQUESTS) {
			response.header(HttpHeaders.RETRY_AFTER, "1");
		}
		return response.build();
	}

	/**
	 * Replace the content of an uncommitted response. Cookies, CORS and security headers
	 * are retained.
	 * @param traceId the ID of the request's trace, if there is one
	 */
	public static void write(ErrorResponse error, @Nullable String traceId, HttpServletResponse response)
			throws IOException {
		Map<String, List<String>> retained = new LinkedHashMap<>();
		for (String name : response.getHeaderNames()) {
			if (!describesContent(name)) {
				retained.put(name, List.copyOf(response.getHeaders(name)));
			}
		}
		response.reset();
		retained.forEach((name, values) -> values.forEach((value) -> response.addHeader(name, value)));
		response.setStatus(error.getStatusCode().value());
		response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
		response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
		error.getHeaders().forEach((name, values) -> values.forEach((value) -> response.addHeader(name, value)));
		response.getOutputStream().write(json(error.getBody(), traceId));
	}

	/**
	 * Return whether a header must be removed when a problem replaces a response's body.
	 */
	public static boolean describesContent(String header) {
		return HEADERS_OF_REPLACED_CONTENT.matcher(header).matches();
	}

	public static byte[] json(ProblemDetail problem, @Nullable String traceId) {
		Map<String, @Nullable Object> body = new LinkedHashMap<>();
		body.put("type", Objects.requireNonNullElse(problem.getType(), "about:blank"));
		body.put("title", problem.getTitle());
		body.put("status", problem.getStatus());
		body.put("detail", problem.getDetail());
		body.put("instance", problem.getInstance());
		body.put("traceId", traceId);
		body.values().removeIf(Objects::isNull);
		if (problem.getProperties() != null) {
			body.putAll(problem.getProperties());
		}
		return JsonMapper.shared().writeValueAsBytes(body);
	}

}
