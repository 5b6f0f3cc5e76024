package com.example.booking;

import java.net.HttpCookie;
import java.net.http.HttpClient;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.util.MultiValueMap;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An HTTP client with the cookies of one user. It sends them to whichever replica it is
 * asked to, as a load balancer would, and does not follow redirects.
 */
final class Browser {

	private static final RestClient CLIENT = RestClient.builder()
		.requestFactory(
				new JdkClientHttpRequestFactory(HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()))
		.build();

	private final Map<String, String> cookies = new HashMap<>();

	/**
	 * Return this browser as it is after a restart, which keeps only the remember-me
	 * cookie.
	 */
	Browser restarted() {
		Browser restarted = new Browser();
		restarted.cookies.put("remember-me", this.cookies.get("remember-me"));
		return restarted;
	}

	Response logIn(String replica, String name, String password, boolean rememberMe) {
		Map<String, String> form = Map.of("username", name, "password", password, "remember-me",
				String.valueOf(rememberMe));
		return exchange(change(HttpMethod.POST, replica, "/login").contentType(MediaType.APPLICATION_FORM_URLENCODED)
			.body(MultiValueMap.fromSingleValue(form)));
	}

	Response get(String replica, String path) {
		return exchange(CLIENT.method(HttpMethod.GET).uri(replica + path));
	}

	Response post(String replica, String path, Object json, Map<String, String> headers) {
		return exchange(change(HttpMethod.POST, replica, path).headers((all) -> all.setAll(headers))
			.contentType(MediaType.APPLICATION_JSON)
			.body(json));
	}

	Response put(String replica, String path, Map<String, String> headers) {
		return exchange(change(HttpMethod.PUT, replica, path).headers((all) -> all.setAll(headers)));
	}

	private RestClient.RequestBodySpec change(HttpMethod method, String replica, String path) {
		JsonNode csrf = get(replica, "/csrf").expect(HttpStatus.OK);
		return CLIENT.method(method)
			.uri(replica + path)
			.header(csrf.get("headerName").asString(), csrf.get("token").asString());
	}

	private Response exchange(RestClient.RequestBodySpec request) {
		this.cookies.forEach(request::cookie);
		return request.exchangeForRequiredValue((sent, response) -> {
			response.getHeaders().getOrEmpty(HttpHeaders.SET_COOKIE).forEach(this::store);
			return new Response(response.getStatusCode(), response.getHeaders(), response.bodyTo(String.class));
		});
	}

	private void store(String header) {
		for (HttpCookie cookie : HttpCookie.parse(header)) {
			this.cookies.compute(cookie.getName(), (name, old) -> cookie.hasExpired() ? null : cookie.getValue());
		}
	}

	record Response(HttpStatusCode status, HttpHeaders headers, @Nullable String body) {

		/**
		 * Assert the status, and return the body.
		 */
		JsonNode expect(HttpStatus expected) {
			assertThat(this.status).as("%s", this).isEqualTo(expected);
			return JsonMapper.shared().readTree((this.body != null) ? this.body : "");
		}

		JsonNode expectProblem(HttpStatus expected) {
			assertThat(this.headers.getContentType()).as("%s", this).isEqualTo(MediaType.APPLICATION_PROBLEM_JSON);
			return expect(expected);
		}

		void expectRedirect(String path) {
			expect(HttpStatus.FOUND);
			assertThat(this.headers.getLocation()).hasPath(path);
		}

	}

}
