package dev.viewstamped.faults.harness;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * An HTTP client for a {@link LocalGroup} that retains its session cookie.
 */
public final class Browser {

	public static final String PASSWORD = "secret";

	private static final int TIMEOUT_MILLIS = 30_000;

	private static final Pattern CSRF_TOKEN = Pattern.compile("name=\"_csrf\"[^>]* value=\"([^\"]+)\"");

	private volatile @Nullable String cookie;

	public Response get(int replica, String path) {
		return send(replica, "GET", path, null);
	}

	/**
	 * Fetch the login form from one replica, and submit it to the next one.
	 * @return whether the user is now logged in
	 */
	public boolean logIn(int replica, String user) {
		Matcher token = CSRF_TOKEN.matcher(get(replica, "/login").body());
		if (!token.find()) {
			return false;
		}
		send((replica + 1) % LocalGroup.MEMBERS, "POST", "/login",
				"username=%s&password=%s&_csrf=%s".formatted(user, PASSWORD, token.group(1)));
		return get(replica, "/me").equals(new Response(200, user));
	}

	public Response send(int replica, String method, String path, @Nullable String body) {
		return send(replica, method, path, body, Map.of());
	}

	public Response send(int replica, String method, String path, @Nullable String body, Map<String, String> headers) {
		try {
			HttpURLConnection connection = (HttpURLConnection) LocalGroup.uri(replica, path).toURL().openConnection();
			connection.setRequestMethod(method);
			connection.setInstanceFollowRedirects(false);
			connection.setConnectTimeout(TIMEOUT_MILLIS);
			connection.setReadTimeout(TIMEOUT_MILLIS);
			connection.setRequestProperty("Accept", "*/*");
			headers.forEach(connection::setRequestProperty);
			if (this.cookie != null) {
				connection.setRequestProperty("Cookie", this.cookie);
			}
			if (body != null) {
				write(connection, body.getBytes(StandardCharsets.ISO_8859_1));
			}
			return read(connection);
		}
		catch (IOException ex) {
			return new Response(Response.NONE, ex.toString());
		}
	}

	private static void write(HttpURLConnection connection, byte[] body) throws IOException {
		if (connection.getRequestProperty("Content-Type") == null) {
			connection.setRequestProperty("Content-Type",
					connection.getRequestMethod().equals("POST") ? "application/x-www-form-urlencoded" : "text/plain");
		}
		connection.setDoOutput(true);
		// Streaming mode also prevents the JDK from retrying the request
		connection.setFixedLengthStreamingMode(body.length);
		try (OutputStream out = connection.getOutputStream()) {
			out.write(body);
		}
	}

	private Response read(HttpURLConnection connection) throws IOException {
		int status = connection.getResponseCode();
		String setCookie = connection.getHeaderField("Set-Cookie");
		if (setCookie != null) {
			this.cookie = setCookie.split(";", 2)[0];
		}
		try (InputStream in = (status < 400) ? connection.getInputStream() : connection.getErrorStream()) {
			return new Response(status, (in != null) ? new String(in.readAllBytes(), StandardCharsets.ISO_8859_1) : "");
		}
	}

	public record Response(int status, String body) {

		/** The status of a request that received no response. */
		public static final int NONE = 0;

		/**
		 * Return whether the group was busy or failing over, or the replica was down.
		 */
		public boolean isTransientFailure() {
			return this.status == NONE || this.status == 429 || this.status == 500 || this.status == 503;
		}

	}

}
