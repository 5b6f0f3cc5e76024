package dev.viewstamped.sample.comparison;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.cloud.config.client.ConfigClientProperties;
import org.springframework.cloud.config.client.ConfigClientProperties.Credentials;
import org.springframework.cloud.config.client.ConfigClientRequestTemplateFactory;
import org.springframework.cloud.config.client.ConfigClientStateHolder;
import org.springframework.cloud.config.client.ConfigServerRestClientHolder;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.stereotype.Component;
import org.springframework.util.Assert;
import org.springframework.web.client.RestClient;

/**
 * Refreshes the application when its configuration changes. One task watches the service,
 * and another refreshes until every property source includes the latest change.
 */
@Component
class ConfigRefresher implements DisposableBean {

	private static final Log logger = LogFactory.getLog(ConfigRefresher.class);

	private final ConfigClientProperties client;

	private final RestClient http;

	private final ContextRefresher refresher;

	private final ConfigurableEnvironment environment;

	private final ScheduledExecutorService tasks;

	private int server;

	private String lastEventId = "";

	/** The ID of the latest event that calls for a refresh, as {@code group:revision}. */
	private volatile String awaited = "";

	ConfigRefresher(ConfigClientProperties client, ConfigServerRestClientHolder http, ContextRefresher refresher,
			ConfigurableEnvironment environment) {
		this.client = client;
		this.http = http.getRestClient();
		this.refresher = refresher;
		this.environment = environment;
		CustomizableThreadFactory threads = new CustomizableThreadFactory("config-refresher-");
		threads.setDaemon(true);
		this.tasks = Executors.newScheduledThreadPool(2, threads);
	}

	@EventListener(ApplicationReadyEvent.class)
	void start() {
		repeat("watch", this::watch);
		repeat("refresh", this::refresh);
	}

	private void repeat(String action, Runnable task) {
		this.tasks.scheduleWithFixedDelay(() -> {
			try {
				task.run();
			}
			catch (RuntimeException ex) {
				logger.warn("Failed to " + action + " the configuration, and will try again: " + ex);
			}
		}, 0, 1, TimeUnit.SECONDS);
	}

	private void watch() {
		Credentials target = this.client.getCredentials(this.server);
		this.server = (this.server + 1) % this.client.getUri().length;
		String profiles = this.client.getProfile();
		if (profiles.equals("default")) {
			String[] active = this.environment.getActiveProfiles();
			profiles = String.join(",", (active.length > 0) ? active : this.environment.getDefaultProfiles());
		}
		this.http.get()
			.uri(target.getUri().replaceFirst("/config-server/?$", "") + "/api/v1/watch?application={a}&profile={p}",
					"application," + this.client.getName(), "default," + profiles)
			.header("Last-Event-ID", this.lastEventId)
			.headers((headers) -> new ConfigClientRequestTemplateFactory(logger, this.client)
				.addAuthorizationToken(headers, target.getUsername(), target.getPassword()))
			.exchange((request, response) -> {
				Assert.state(response.getStatusCode().is2xxSuccessful(), "Status " + response.getStatusCode());
				try (BufferedReader reader = new BufferedReader(
						new InputStreamReader(response.getBody(), StandardCharsets.UTF_8))) {
					read(reader);
				}
				return null;
			});
	}

	private void read(BufferedReader reader) throws IOException {
		String event = "";
		String id = "";
		for (String line = reader.readLine(); line != null && !this.tasks.isShutdown(); line = reader.readLine()) {
			if (line.startsWith("event: ")) {
				event = line.substring("event: ".length());
			}
			else if (line.startsWith("id: ")) {
				id = line.substring("id: ".length());
			}
			else if (line.isEmpty() && !id.isEmpty()) {
				// The first event stands for all changes since the application started
				if (this.lastEventId.isEmpty() || event.equals("change") || event.equals("reset")) {
					this.awaited = id;
				}
				this.lastEventId = id;
				event = "";
			}
		}
	}

	private void refresh() {
		String id = this.awaited;
		if (!id.isEmpty() && !hasArrived(id)) {
			// The client sends this as X-Config-State, and skips replicas that are behind
			ConfigClientStateHolder.setState(id);
			this.refresher.refresh();
			Assert.state(hasArrived(id), () -> "The change " + id + " has not arrived");
		}
	}

	private boolean hasArrived(String id) {
		String[] wanted = id.split(":");
		List<String[]> positions = this.environment.getPropertySources()
			.stream()
			.filter((source) -> source.getName().startsWith("configserver:"))
			.map((source) -> String.valueOf(source.getProperty("config.client.position")).split(":"))
			.toList();
		return !positions.isEmpty() && positions.stream()
			.allMatch((found) -> found[0].equals(wanted[0]) && Long.parseLong(found[1]) >= Long.parseLong(wanted[1]));
	}

	@Override
	public void destroy() {
		this.tasks.shutdownNow();
	}

}
