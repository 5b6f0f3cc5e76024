package dev.viewstamped.sample.config;

import java.io.File;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.sample.config.security.AccessMode;
import dev.viewstamped.sample.config.security.Placement;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.actuate.autoconfigure.web.server.ManagementPortType;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.diagnostics.FailureAnalyzedException;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.util.FileSystemUtils;

/**
 * Adds the defaults that depend on other properties, with the lowest precedence, and
 * refuses to start a service that would be open by accident.
 */
class ServiceDefaults implements ApplicationListener<ApplicationContextInitializedEvent>, Ordered {

	private static final String PROPERTY_SOURCE = "configServiceDefaults";

	private static final String TRANSPORT_SECRET = "vr.transport.secret";

	private static final String SESSION_KEY = "config.security.session-key";

	private static final String ENCRYPTION_KEYS = "config.secrets.keys";

	private static final String DIRECTORY = "vr.storage.directory";

	private static final Log logger = LogFactory.getLog(ServiceDefaults.class);

	/**
	 * Run before the library starts the embedded replicas, which inherit the defaults.
	 */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public void onApplicationEvent(ApplicationContextInitializedEvent event) {
		ConfigurableEnvironment environment = event.getApplicationContext().getEnvironment();
		if (!environment.getPropertySources().contains(PROPERTY_SOURCE)) {
			addTo(environment);
		}
	}

	/**
	 * Add the defaults to an environment.
	 */
	static void addTo(ConfigurableEnvironment environment) {
		Placement placement = new Placement(environment);
		AccessMode mode = AccessMode.of(environment);
		boolean managementPort = ManagementPortType.get(environment) == ManagementPortType.DIFFERENT;
		Map<String, Object> defaults = new HashMap<>();
		if (mode == AccessMode.LOCAL) {
			listenOnLoopback(placement, managementPort, defaults);
		}
		if (mode == AccessMode.AUTHENTICATED) {
			protectTransport(environment, placement, defaults);
			if (!environment.containsProperty(SESSION_KEY)) {
				defaults.put(SESSION_KEY, defaultSessionKey(environment, placement));
			}
		}
		if (placement.isWitness()) {
			warnOfCredentials(environment);
		}
		String notice = mode.notice();
		if (notice != null) {
			logger.warn(notice);
			defaults.put("vr.console.notice", notice);
			defaults.put("management.endpoint.health.show-details", "always");
			defaults.put("management.endpoint.vr.show-values", "always");
		}
		else {
			defaults.put("management.endpoint.health.show-details", "when-authorized");
			defaults.put("management.endpoint.vr.show-values", "when-authorized");
		}
		if (placement.isEmbedded() && (mode == AccessMode.LOCAL || placement.isActuatorOnLoopback(managementPort))
				&& !environment.containsProperty("management.endpoints.access.default")) {
			defaults.put("management.endpoint.vr.access", "unrestricted");
		}
		if (!managementPort && !placement.isWitness()) {
			defaults.put("vr.console.home-url", environment.getProperty("server.servlet.context-path", "") + "/");
		}
		if (!placement.isClient()) {
			storeDurably(environment, placement, defaults);
		}
		environment.getPropertySources().addLast(new MapPropertySource(PROPERTY_SOURCE, defaults));
	}

	private static void listenOnLoopback(Placement placement, boolean managementPort, Map<String, Object> defaults) {
		placement.findExternalAddress().ifPresent((external) -> {
			throw new FailureAnalyzedException(
					"No users are configured, so the service runs on the loopback interface only, but '%s' has the address '%s'."
						.formatted(external.getKey(), external.getValue()),
					"Configure users with 'config.security.users.<name>.password' and 'config.security.users.<name>.roles', "
							+ "or OpenID Connect with 'spring.security.oauth2.*'. Alternatively, set 'config.security.enabled=false' "
							+ "to open the service to everyone who can reach it.");
		});
		defaults.put("server.address", placement.ownHost());
		if (managementPort) {
			defaults.put("management.server.address", placement.ownHost());
		}
	}

	/**
	 * The endpoints for members and clients bypass the users and their roles, so a
	 * trusted network is not enough.
	 */
	private static void protectTransport(Environment environment, Placement placement, Map<String, Object> defaults) {
		if (environment.containsProperty(TRANSPORT_SECRET)
				|| (placement.isClient() && environment.containsProperty("vr.client.secret"))) {
			return;
		}
		if (!placement.isSelfContained()) {
			throw new FailureAnalyzedException(
					"Users are configured, but 'vr.transport.secret' is not set. A process could connect as a member "
							+ "of the group, and read and change everything without signing in.",
					"Generate a secret with 'openssl rand -base64 32', and set it as 'vr.transport.secret' on all members.");
		}
		defaults.put(TRANSPORT_SECRET, randomSecret());
	}

	/**
	 * A holder of this key can sign in as anyone, so it must not follow from the
	 * transport secret, which a witness has too.
	 */
	private static String defaultSessionKey(Environment environment, Placement placement) {
		Map<String, String> keys = properties(environment, ENCRYPTION_KEYS);
		if (!keys.isEmpty()) {
			String active = Binder.get(environment).bind("config.secrets.active-key", String.class).orElse("");
			return keys.getOrDefault(active, keys.values().iterator().next()).strip();
		}
		if (!placement.isSelfContained() && !placement.isWitness()) {
			logger.warn("Neither '" + SESSION_KEY + "' nor '" + ENCRYPTION_KEYS
					+ "' is set, so a browser is signed in only at "
					+ "this process, and only until it stops. Set the same key on all processes but the witness.");
		}
		return randomSecret();
	}

	private static void warnOfCredentials(Environment environment) {
		List<String> found = new ArrayList<>();
		properties(environment, ENCRYPTION_KEYS).keySet().forEach((id) -> found.add(ENCRYPTION_KEYS + "." + id));
		properties(environment, "config.security").forEach((name, value) -> {
			if (value.startsWith("{noop}")) {
				found.add("config.security." + name);
			}
		});
		if (environment.containsProperty(SESSION_KEY)) {
			found.add(SESSION_KEY);
		}
		if (!found.isEmpty()) {
			logger.warn("This witness has " + found + ", which may open secrets or sign in at the full members. "
					+ "It needs no keys, and only the hashes of passwords.");
		}
	}

	private static Map<String, String> properties(Environment environment, String prefix) {
		return Binder.get(environment).bind(prefix, Bindable.mapOf(String.class, String.class)).orElse(Map.of());
	}

	private static String randomSecret() {
		byte[] secret = new byte[32];
		new SecureRandom().nextBytes(secret);
		return Base64.getEncoder().encodeToString(secret);
	}

	/**
	 * The directory depends on the kind of group as well as on the port, because the data
	 * of one group is of no use to another.
	 */
	private static void storeDurably(Environment environment, Placement placement, Map<String, Object> defaults) {
		defaults.put("vr.storage.mode", "durable");
		if (environment.containsProperty(DIRECTORY)
				|| "memory".equalsIgnoreCase(environment.getProperty("vr.storage.mode"))) {
			return;
		}
		String kind = placement.isEmbedded() ? "embedded" : placement.isSelfContained() ? "single" : "member";
		Path directory = Path.of("vr-data", kind + "-" + placement.port());
		defaults.put(DIRECTORY, (placement.port() > 0) ? directory.toString() : temporaryDirectory());
	}

	private static String temporaryDirectory() {
		File directory = new File(System.getProperty("java.io.tmpdir"), "config-service-" + UUID.randomUUID());
		logger.warn("The port is random, so the data is kept in " + directory
				+ " and deleted on exit. To keep it, set 'server.port'.");
		SpringApplication.getShutdownHandlers().add(() -> FileSystemUtils.deleteRecursively(directory));
		return directory.getPath();
	}

}
