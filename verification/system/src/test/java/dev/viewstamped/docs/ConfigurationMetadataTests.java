package dev.viewstamped.docs;

import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import dev.viewstamped.autoconfigure.VrProperties;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class ConfigurationMetadataTests {

	/**
	 * Properties without a default value. Their descriptions explain what happens when
	 * they are not set.
	 */
	private static final Set<String> WITHOUT_DEFAULT = Set.of("vr.storage.mode", "vr.storage.directory",
			"vr.cache.enabled", "vr.restore.from", "vr.backup.directory", "vr.group", "vr.members", "vr.address",
			"vr.member-id", "vr.join", "vr.client.secret", "vr.client.accepted-secret", "vr.transport.secret",
			"vr.transport.accepted-secret", "vr.transport.ssl-bundle", "vr.kubernetes.namespace",
			"vr.application.release", "vr.limits.state-size", "vr.idempotency.max-size", "vr.idempotency.scope-headers",
			"vr.console.home-url", "vr.console.notice", "vr.groups.first", "vr.kubernetes.bootstrap-marker",
			"vr.discovery.dns", "vr.discovery.min-instances", "vr.discovery.location", "vr.on-state-loss",
			"vr.transport.port", "vr.cache.shared", "vr.bootstrap", "vr.bootstrap-date", "vr.development");

	private static final Set<String> CONTRACT = Set.of("vr.enabled", "vr.mode", "vr.development", "vr.group",
			"vr.members", "vr.address", "vr.member-id", "vr.join", "vr.bootstrap", "vr.bootstrap-date",
			"vr.witness.keep", "vr.restore.from", "vr.restore.reset-time", "vr.restore.salvage", "vr.on-state-loss",
			"vr.embedded.replicas", "vr.backup.directory", "vr.backup.interval", "vr.backup.retain", "vr.storage.mode",
			"vr.storage.directory", "vr.timing.heartbeat-interval", "vr.timing.view-change-timeout",
			"vr.timing.request-timeout", "vr.pipeline.max-requests", "vr.pipeline.max-batch", "vr.client.window",
			"vr.client.max-sessions", "vr.client.secret", "vr.client.accepted-secret", "vr.transport.accepted-secret",
			"vr.transport.trusted-network", "vr.checkpoint.interval", "vr.log.max-entries", "vr.log.max-size",
			"vr.limits.command-size", "vr.limits.command-time", "vr.limits.state-size",
			"vr.limits.state-shares.sessions", "vr.limits.state-shares.outbox", "vr.limits.state-shares.timers",
			"vr.limits.parked", "vr.handlers.inline", "vr.reads.lease", "vr.transport.path", "vr.transport.secret",
			"vr.transport.ssl-bundle", "vr.transport.customize-tomcat", "vr.drain.timeout", "vr.upgrade.soak",
			"vr.application.release", "vr.application.level", "vr.locks.lease", "vr.console.enabled",
			"vr.console.home-url", "vr.console.notice", "vr.idempotency.retention", "vr.idempotency.max-size",
			"vr.idempotency.scope-headers", "vr.gateway.store-buckets", "vr.gateway.timeout", "vr.kubernetes.enabled",
			"vr.kubernetes.namespace", "vr.kubernetes.bootstrap-marker", "vr.groups.number", "vr.groups.first",
			"vr.embedded.groups", "vr.discovery.dns", "vr.discovery.voters", "vr.discovery.min-instances",
			"vr.discovery.replace-after", "vr.discovery.location", "vr.cache.enabled", "vr.cache.time-to-live",
			"vr.cache.max-entries", "vr.cache.max-staleness", "vr.cache.shared", "vr.limits.state-shares.caches",
			"vr.transport.port", "vr.storage.erase-within");

	@Test
	void everyPropertyHasDescriptionAndDefault() throws IOException {
		Map<String, JsonNode> properties = properties();
		assertThat(properties.keySet()).isEqualTo(CONTRACT);
		properties.forEach((name, property) -> {
			assertThat(property.path("description").asString()).as(name).endsWith(".").doesNotStartWith("The ");
			assertThat(property.has("defaultValue")).as(name).isEqualTo(!WITHOUT_DEFAULT.contains(name));
		});
	}

	static Map<String, JsonNode> properties() throws IOException {
		Map<String, JsonNode> properties = new TreeMap<>();
		for (var url : Collections
			.list(VrProperties.class.getClassLoader().getResources("META-INF/spring-configuration-metadata.json"))) {
			try (InputStream metadata = url.openStream()) {
				for (JsonNode property : new JsonMapper().readTree(metadata).path("properties")) {
					if (property.path("name").asString().startsWith("vr.")) {
						properties.put(property.path("name").asString(), property);
					}
				}
			}
		}
		return properties;
	}

}
