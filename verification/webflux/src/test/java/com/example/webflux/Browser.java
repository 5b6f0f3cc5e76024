package com.example.webflux;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * An HTTP client with a session cookie, which sends each request to the next instance.
 */
final class Browser {

	private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private final List<String> instances;

	private final AtomicInteger requests = new AtomicInteger();

	volatile String cookie = "none=none";

	Browser(List<String> instances) {
		this.instances = instances;
	}

	Browser duplicate() {
		Browser duplicate = new Browser(this.instances);
		duplicate.cookie = this.cookie;
		return duplicate;
	}

	Browser logIn(String user) {
		send("POST", "/login", "application/x-www-form-urlencoded", "password=secret&username=" + user).join();
		return this;
	}

	String get(String path) {
		return send("GET", path).join().body();
	}

	HttpResponse<String> post(String path) {
		return send("POST", path).join();
	}

	HttpResponse<String> post(String path, String json) {
		return send("POST", path, "application/json", json).join();
	}

	CompletableFuture<HttpResponse<String>> send(String method, String path) {
		return send(method, path, "application/json", "");
	}

	private CompletableFuture<HttpResponse<String>> send(String method, String path, String type, String body) {
		String instance = this.instances.get(this.requests.getAndIncrement() % this.instances.size());
		HttpRequest request = HttpRequest.newBuilder(URI.create(instance + path))
			.header("Cookie", this.cookie)
			.header("Content-Type", type)
			.method(method, HttpRequest.BodyPublishers.ofString(body))
			.build();
		return CLIENT.sendAsync(request, HttpResponse.BodyHandlers.ofString(StandardCharsets.ISO_8859_1))
			.thenApply((response) -> {
				response.headers().allValues("Set-Cookie").forEach((header) -> this.cookie = header.split(";")[0]);
				return response;
			});
	}

}
