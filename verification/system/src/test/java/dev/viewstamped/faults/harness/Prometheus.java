package dev.viewstamped.faults.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.Launcher;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A real Prometheus with the shipped rules, all of whose durations are shortened by one
 * factor.
 */
public final class Prometheus implements AutoCloseable {

	public static final Path COMPONENT = Path.of("../../k8s/components/monitoring");

	private static final int SPEED_UP = 10;

	private static final int PORT = 28090;

	private static final Pattern DURATION = Pattern.compile("(?<=\\[|offset |for: |\\S:)(\\d+)([smhd])\\b");

	private static final Map<String, Duration> UNITS = Map.of("s", Duration.ofSeconds(1), "m", Duration.ofMinutes(1),
			"h", Duration.ofHours(1), "d", Duration.ofDays(1));

	/** The job of each address. */
	private final Map<String, String> targets = new ConcurrentHashMap<>();

	private final Path folder;

	private final ChildProcess process;

	public Prometheus(Path folder) throws IOException {
		this.folder = folder;
		String resource = Files.readString(COMPONENT.resolve("prometheusrule.yaml"));
		Files.writeString(folder.resolve("rules.yaml"), shorten(resource.substring(resource.indexOf("  groups:"))));
		Files.writeString(folder.resolve("prometheus.yaml"), """
				global: {scrape_interval: 1500ms, evaluation_interval: 1500ms}
				rule_files: [rules.yaml]
				scrape_configs:
				- job_name: vr
				  metrics_path: /actuator/prometheus
				  file_sd_configs: [{files: [targets.json], refresh_interval: 1s}]
				""");
		writeTargets();
		this.process = Launcher
			.of("prometheus", "--config.file=prometheus.yaml", "--storage.tsdb.path=series",
					"--query.lookback-delta=30s", "--web.listen-address=127.0.0.1:" + PORT)
			.directory(folder)
			.start(folder.resolve("prometheus.log"));
		this.process.awaitReady(Duration.ofMinutes(1), () -> read("rules").has("groups"));
	}

	public static String shorten(String text) {
		return DURATION.matcher(text)
			.replaceAll((match) -> Objects.requireNonNull(UNITS.get(match.group(2)))
				.multipliedBy(Long.parseLong(match.group(1)))
				.dividedBy(SPEED_UP)
				.toMillis() + "ms");
	}

	public void add(String job, String address) {
		this.targets.put(address, job);
		writeTargets();
	}

	public void remove(String address) {
		this.targets.remove(address);
		writeTargets();
	}

	private synchronized void writeTargets() {
		Path draft = this.folder.resolve("targets.draft");
		JsonMapper.shared()
			.writeValue(draft,
					this.targets.entrySet()
						.stream()
						.map((target) -> Map.of("targets", List.of(target.getKey()), "labels",
								Map.of("namespace", "shop", "job", target.getValue())))
						.toList());
		try {
			Files.move(draft, this.folder.resolve("targets.json"), StandardCopyOption.ATOMIC_MOVE);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Return the series of an instant query, each with its "metric" and "value". */
	public List<JsonNode> query(String query) throws IOException {
		return read("query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8)).path("result")
			.valueStream()
			.toList();
	}

	/** Return the data of a path of the HTTP API. */
	public JsonNode read(String path) throws IOException {
		try (var in = URI.create("http://127.0.0.1:%s/api/v1/%s".formatted(PORT, path)).toURL().openStream()) {
			return JsonMapper.shared().readTree(in).path("data");
		}
	}

	@Override
	public void close() {
		this.process.kill();
	}

}
