package dev.viewstamped.sample.comparison;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

import org.springframework.core.io.ByteArrayResource;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A server's response, without the details that depend on where the server stores its
 * configuration.
 *
 * @param status the HTTP status
 * @param sources the property sources in order, or the properties of a file
 */
record Answer(int status, List<Source> sources) {

	private static final HttpClient CLIENT = HttpClient.newHttpClient();

	static Answer of(String url, String path) {
		HttpResponse<String> response;
		try {
			response = CLIENT.send(HttpRequest.newBuilder(URI.create(url + path)).build(), BodyHandlers.ofString());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
		if (response.statusCode() != 200) {
			return new Answer(response.statusCode(), List.of());
		}
		return new Answer(200, path.matches(".*\\.(properties|yml|json)") ? List.of(file(path, response.body()))
				: sources(response.body()));
	}

	private static List<Source> sources(String body) {
		List<Source> sources = new ArrayList<>();
		for (JsonNode source : JsonMapper.shared().readTree(body).get("propertySources")) {
			Map<String, String> properties = new TreeMap<>();
			source.get("source").forEachEntry((key, value) -> properties.put(key, value.asString()));
			String name = source.get("name").stringValue();
			sources.add(new Source(name.substring(name.lastIndexOf('/') + 1).replaceAll("\\.(properties|yml)$", ""),
					properties));
		}
		return sources;
	}

	private static Source file(String path, String body) {
		Map<String, String> properties = PropertyFiles
			.read(new ByteArrayResource(body.getBytes(StandardCharsets.UTF_8)) {

				@Override
				public String getFilename() {
					return path;
				}

			});
		String content = (properties.size() < 10) ? String.join(", ", properties.keySet())
				: properties.size() + " properties";
		return new Source("a file with " + content, properties);
	}

	@Override
	public String toString() {
		if (this.status != 200) {
			return "status " + this.status;
		}
		return this.sources.stream().map(Source::name).collect(Collectors.joining(", "));
	}

	/**
	 * A property source.
	 *
	 * @param name the name, without directory and extension
	 * @param properties the values by key
	 */
	record Source(String name, Map<String, String> properties) {

	}

}
