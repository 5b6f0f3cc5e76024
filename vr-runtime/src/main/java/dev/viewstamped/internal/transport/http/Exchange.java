package dev.viewstamped.internal.transport.http;

import java.io.IOException;
import java.io.OutputStream;
import java.security.Principal;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;

/**
 * An HTTP request and its response, whichever server has received it. The methods may
 * block.
 */
public interface Exchange {

	/** The header that marks a response as this library's, not an application's. */
	String MARK_HEADER = "VR-Transport";

	String method();

	/**
	 * Return the headers as they were received, before any filter has changed them.
	 */
	HttpHeaders headers();

	/**
	 * Return the values of a query parameter, which may be none.
	 */
	List<String> parameters(String name);

	String remoteAddress();

	/**
	 * Return whether {@link #remoteAddress()} is reliable, so a client cannot forge it.
	 */
	default boolean isAddressTrusted() {
		return true;
	}

	default @Nullable Principal user() {
		return null;
	}

	/**
	 * Read the request body, up to the given number of bytes.
	 */
	byte[] readBody(int maxBytes) throws IOException;

	/**
	 * Exempt this request, once fully read, from the limits on unauthenticated requests.
	 * The caller must have authenticated the client, or limit such requests itself.
	 */
	default void admit() {
	}

	/**
	 * Begin the response.
	 * @param headers the headers, including Content-Length
	 * @param complete whether the body is certain to be sent in full. If not, the
	 * connection is closed after the response, so that a client never waits for the rest
	 * of a truncated body
	 * @return the stream for the body
	 */
	OutputStream respond(int status, HttpHeaders headers, boolean complete) throws IOException;

	/**
	 * Send a whole response that must not be cached.
	 */
	default void send(int status, HttpHeaders headers, byte[] content) throws IOException {
		headers.setCacheControl(CacheControl.noStore());
		headers.setContentLength(content.length);
		OutputStream out = respond(status, headers, true);
		out.write(content);
		out.flush();
	}

	default void sendJson(int status, HttpHeaders headers, Object content) throws IOException {
		headers.setContentType(MediaType.APPLICATION_JSON);
		send(status, headers, JsonMapper.shared().writeValueAsBytes(content));
	}

	default void sendMessage(HttpStatus status, String message) throws IOException {
		sendJson(status.value(), new HttpHeaders(), Map.of("message", message));
	}

}
