package dev.viewstamped.internal.feature.session;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.VrException;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;

/**
 * Problem details (RFC 9457) for a request whose session could not be loaded or saved.
 * They are written directly, because an error page would need the session again.
 *
 * @param status the HTTP status of the response
 * @param code a machine-readable problem code
 * @param detail a constant message that needs no escaping
 */
record SessionProblem(HttpStatus status, String code, String detail) {

	private static final Pattern HEADERS_OF_REPLACED_CONTENT = Pattern
		.compile("(?i)content-(?!security).*|location|etag|last-modified|expires|cache-control");

	static SessionProblem of(VrException failure, boolean writeAfterServlet) {
		Reason reason = (failure instanceof CommandRejectedException rejected) ? rejected.getReason() : null;
		if (reason == Reason.STATE_FULL) {
			return new SessionProblem(HttpStatus.INSUFFICIENT_STORAGE, "session-storage-full",
					writeAfterServlet
							? "The request may have taken effect, but the session was not saved because the "
									+ "session storage is full."
							: "The session was not saved because the session storage is full.");
		}
		if (writeAfterServlet || failure instanceof CommandFailedException || reason == Reason.TOO_LARGE) {
			return new SessionProblem(HttpStatus.INTERNAL_SERVER_ERROR, "session-not-saved",
					"The request may have taken effect, but the session may not have been saved.");
		}
		return new SessionProblem(
				(reason == Reason.BUSY) ? HttpStatus.TOO_MANY_REQUESTS : HttpStatus.SERVICE_UNAVAILABLE,
				"session-unavailable", "Sessions are temporarily unavailable.");
	}

	/**
	 * Replace the content of an uncommitted response. Cookies, CORS and security headers
	 * are retained.
	 */
	void writeTo(HttpServletResponse response) throws IOException {
		Map<String, List<String>> retained = new LinkedHashMap<>();
		for (String name : response.getHeaderNames()) {
			if (!HEADERS_OF_REPLACED_CONTENT.matcher(name).matches()) {
				retained.put(name, List.copyOf(response.getHeaders(name)));
			}
		}
		response.reset();
		retained.forEach((name, values) -> values.forEach((value) -> response.addHeader(name, value)));
		response.setStatus(this.status.value());
		response.setContentType(MediaType.APPLICATION_PROBLEM_JSON_VALUE);
		response.setHeader(HttpHeaders.CACHE_CONTROL, "no-store");
		if (this.status == HttpStatus.SERVICE_UNAVAILABLE || this.status == HttpStatus.TOO_MANY_REQUESTS) {
			response.setHeader(HttpHeaders.RETRY_AFTER, "1");
		}
		String body = """
				{"type":"about:blank","title":"%s","status":%s,"detail":"%s","code":"%s"}"""
			.formatted(this.status.getReasonPhrase(), this.status.value(), this.detail, this.code);
		response.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
	}

}
