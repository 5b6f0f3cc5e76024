package dev.viewstamped.internal.boot.web;

import java.io.IOException;
import java.util.Map;

import jakarta.servlet.http.HttpServletResponse;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;

/**
 * Writes small JSON responses that do not depend on the application's message converters.
 */
public final class JsonResponses {

	private JsonResponses() {
	}

	public static void sendMessage(HttpServletResponse response, HttpStatus status, String message) throws IOException {
		send(response, status, Map.of("message", message));
	}

	/**
	 * Send a response, which is complete when this method returns.
	 */
	public static void send(HttpServletResponse response, HttpStatus status, Object body) throws IOException {
		byte[] json = JsonMapper.shared().writeValueAsBytes(body);
		response.setStatus(status.value());
		response.setContentType(MediaType.APPLICATION_JSON_VALUE);
		response.setHeader(HttpHeaders.CACHE_CONTROL, CacheControl.noStore().getHeaderValue());
		response.setContentLength(json.length);
		response.getOutputStream().write(json);
		response.flushBuffer();
	}

}
