package dev.viewstamped.benchmark.run;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The HTTP interface of a replica, as callers and operators use it.
 */
record Endpoint(int port) {

	private static final Duration TIMEOUT = Duration.ofSeconds(90);

	private static final int POLL_MILLIS = 200;

	private static final HttpClient CLIENT = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	/**
	 * Return whether the replica reports that it is ready and has normal status.
	 */
	boolean isReady() throws IOException, InterruptedException {
		return call("GET", "/actuator/health/readiness").statusCode() == 200 && field("status").equals("normal");
	}

	/**
	 * Return a field from the replica's {@code vr} endpoint.
	 * @param name the name of a top-level field
	 */
	String field(String name) throws IOException, InterruptedException {
		String body = call("GET", "/actuator/vr").body();
		Matcher field = Pattern.compile("\"" + name + "\":\"?([^\",}]+)").matcher(body);
		return field.find() ? field.group(1) : "";
	}

	long get(String path) throws IOException, InterruptedException {
		return Long.parseLong(getText(path));
	}

	String getText(String path) throws IOException, InterruptedException {
		return text(call("GET", path));
	}

	/** Wait until the process has started, and reports that it is healthy. */
	void awaitHealthy() throws IOException, InterruptedException {
		long endNanos = System.nanoTime() + TIMEOUT.toNanos();
		while (true) {
			try {
				getText("/actuator/health");
				return;
			}
			catch (IOException ex) {
				if (System.nanoTime() - endNanos > 0) {
					throw ex;
				}
				Thread.sleep(POLL_MILLIS);
			}
		}
	}

	long post(String path) throws IOException, InterruptedException {
		return Long.parseLong(postForText(path));
	}

	String postForText(String path) throws IOException, InterruptedException {
		return text(call("POST", path));
	}

	private String text(HttpResponse<String> response) throws IOException {
		if (response.statusCode() != 200) {
			throw new IOException(
					"%s returned %d: %s".formatted(response.uri(), response.statusCode(), response.body()));
		}
		return response.body();
	}

	private HttpResponse<String> call(String method, String path) throws IOException, InterruptedException {
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + this.port + path))
			.method(method, BodyPublishers.noBody())
			.timeout(TIMEOUT)
			.build();
		return CLIENT.send(request, BodyHandlers.ofString());
	}

}
