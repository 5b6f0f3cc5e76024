package dev.viewstamped.discovery;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A user of the shop, whose HTTP session is valid at every instance.
 */
final class Customer {

	private static final Pattern FORM_TOKEN = Pattern.compile("name=\"_csrf\"[^>]* value=\"([^\"]+)\"");

	private final HttpClient client = HttpClient.newBuilder()
		.version(HttpClient.Version.HTTP_1_1)
		.proxy(HttpClient.Builder.NO_PROXY)
		.build();

	private String cookie = "";

	private String token = "";

	void logIn(int host) throws IOException, InterruptedException {
		Matcher form = FORM_TOKEN.matcher(keepCookie(send(host, "GET", "/login")).body());
		assertThat(form.find()).isTrue();
		this.token = form.group(1);
		keepCookie(send(host, "POST", "/login?username=alice&password=secret"));
		this.token = get(host, "/me").get("csrf").asString();
	}

	String cookie() {
		return this.cookie;
	}

	void useCookie(String other) {
		this.cookie = other;
	}

	void logOut(int host) throws IOException, InterruptedException {
		assertThat(send(host, "POST", "/logout").statusCode()).isEqualTo(302);
	}

	private HttpResponse<String> keepCookie(HttpResponse<String> response) {
		this.cookie = response.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0];
		return response;
	}

	JsonNode get(int host, String path) throws IOException, InterruptedException {
		HttpResponse<String> response = send(host, "GET", path);
		assertThat(response.statusCode()).as("%s at host %s: %s", path, host, response.body()).isEqualTo(200);
		return JsonMapper.shared().readTree(response.body());
	}

	HttpResponse<String> send(int host, String method, String path) throws IOException, InterruptedException {
		return this.client
			.send(HttpRequest.newBuilder(URI.create("http://" + PrivateNetwork.address(host) + ":8080" + path))
				.method(method, HttpRequest.BodyPublishers.noBody())
				.header("Cookie", this.cookie)
				.header("X-CSRF-TOKEN", this.token)
				.timeout(Duration.ofSeconds(20))
				.build(), HttpResponse.BodyHandlers.ofString());
	}

}
