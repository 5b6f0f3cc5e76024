package dev.viewstamped.internal.feature.session;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.function.Supplier;

/**
 * An HTTP client with a session cookie.
 */
final class Browser {

	private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final Supplier<String> server;

	private volatile String cookie = "none=none";

	Browser(Supplier<String> server) {
		this.server = server;
	}

	/** Create another browser with this browser's current cookie. */
	Browser duplicate() {
		Browser duplicate = new Browser(this.server);
		duplicate.cookie = this.cookie;
		return duplicate;
	}

	Browser logIn(String user) {
		send("POST", "/login?password=secret&username=" + user);
		return this;
	}

	String text(String path) {
		return get(path).body();
	}

	HttpResponse<String> get(String path) {
		return send("GET", path);
	}

	HttpResponse<String> send(String method, String path) {
		try {
			HttpResponse<String> response = CLIENT.send(HttpRequest.newBuilder(URI.create(this.server.get() + path))
				.header("Cookie", this.cookie)
				.method(method, BodyPublishers.noBody())
				.build(), BodyHandlers.ofString());
			response.headers().allValues("Set-Cookie").forEach((header) -> this.cookie = header.split(";")[0]);
			return response;
		}
		catch (IOException | InterruptedException ex) {
			throw new AssertionError(path, ex);
		}
	}

}
