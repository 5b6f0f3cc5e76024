package dev.viewstamped.manifests;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class MonitoringComponentTests {

	@ParameterizedTest
	@ValueSource(strings = { "deployment", "dev", "groups", "minimal", "production", "recommended", "witness" })
	void everyPodIsScrapedOnThePortOfItsActuator(String name, @TempDir Path scratch) {
		Path overlay = Overlays.copyOf(name, scratch);
		Overlays.edit(overlay.resolve("kustomization.yaml"), "# - ../../components/monitoring",
				"- ../../components/monitoring");
		JsonNode objects = JsonMapper.shared().valueToTree(Kustomization.render(overlay));
		JsonNode monitor = ofKind(objects, "PodMonitor").get(0).path("spec");
		String port = monitor.at("/podMetricsEndpoints/0/port").asString();
		assertThat(ofKind(objects, "StatefulSet", "Deployment")).isNotEmpty().allSatisfy((workload) -> {
			JsonNode pod = workload.at("/spec/template");
			assertThat(pod.at("/metadata/labels").properties())
				.containsAll(monitor.at("/selector/matchLabels").properties());
			JsonNode container = pod.at("/spec/containers/0");
			assertThat(named(container.path("ports"), port).path("containerPort").asString())
				.isEqualTo(named(container.path("env"), "MANAGEMENT_SERVER_PORT").path("value").asString());
			assertThat(container.findValues("httpGet")).hasSize(3)
				.allMatch((probe) -> probe.path("port").asString().equals(port) && probe.has("path"));
		});
	}

	private static List<JsonNode> ofKind(JsonNode objects, String... kinds) {
		return objects.valueStream().filter((it) -> List.of(kinds).contains(it.path("kind").asString())).toList();
	}

	private static JsonNode named(JsonNode items, String name) {
		return items.valueStream()
			.filter((item) -> item.path("name").asString().equals(name))
			.findFirst()
			.orElseThrow(() -> new AssertionError("There is no '%s' in %s".formatted(name, items)));
	}

}
