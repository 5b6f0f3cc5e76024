package dev.viewstamped.sample.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.util.StringUtils;

/**
 * An application that uses the unmodified Spring Cloud Config Client.
 */
@Configuration(proxyBeanMethods = false)
class Client {

	/**
	 * Needed because the server, which is on the same class path, disables the client.
	 */
	private static final String ENABLED = "--spring.cloud.config.enabled=true";

	/**
	 * Start the application.
	 * @param own the directory for its own files, which name the server and define a
	 * different greeting for the {@code prod} profile
	 * @param location the location of the rest of its configuration
	 * @param files the files whose keys it looks up
	 * @param arguments the application arguments
	 * @return the values by key, omitting keys that were not found
	 * @throws IOException if its files cannot be written
	 */
	static Map<String, String> start(Path own, String location, ConfigFiles files, String... arguments)
			throws IOException {
		try (ConfigurableApplicationContext context = run(own, location, arguments)) {
			Map<String, String> found = new TreeMap<>();
			files.sources().values().forEach((properties) -> properties.keySet().forEach((key) -> {
				String value = context.getEnvironment().getProperty(key);
				if (value != null) {
					found.put(key, value);
				}
			}));
			return found;
		}
	}

	/**
	 * Start the application, and return the entries of the map {@code rules} in the order
	 * in which they are bound.
	 */
	static List<String> rules(Path own, String location, String... arguments) throws IOException {
		try (ConfigurableApplicationContext context = run(own, location, arguments)) {
			return Binder.get(context.getEnvironment())
				.bind("rules", Bindable.mapOf(String.class, String.class))
				.get()
				.entrySet()
				.stream()
				.map(String::valueOf)
				.toList();
		}
	}

	private static ConfigurableApplicationContext run(Path own, String location, String... arguments)
			throws IOException {
		Files.createDirectories(own);
		Files.writeString(own.resolve("application.properties"), "spring.config.import=" + location);
		Files.writeString(own.resolve("application-prod.properties"), "greeting=packed");
		return new SpringApplicationBuilder(Client.class).web(WebApplicationType.NONE)
			.properties("spring.config.location=" + own.toUri())
			.run(StringUtils.addStringToArray(arguments, ENABLED));
	}

}
