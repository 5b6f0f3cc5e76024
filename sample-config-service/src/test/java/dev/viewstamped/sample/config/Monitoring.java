package dev.viewstamped.sample.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The Grafana dashboard and the alert rules of the Kubernetes component
 * {@code monitoring}.
 */
final class Monitoring {

	static final Path DIRECTORY = Path.of("..", "k8s", "components", "monitoring");

	/** Matches labels, ranges, operators, functions and infinity. */
	private static final Pattern NOT_A_METRIC = Pattern.compile(
			"\"[^\"]*\"|offset \\w+|\\{[^}]*}|\\[[^]]*]|\\b(by|on) \\([^)]*\\)|\\b(and|or|unless|sum|avg|min|max|count|count_values|Inf)\\b|\\w+(?=\\()");

	private Monitoring() {
	}

	static List<String> dashboardQueries() {
		return JsonMapper.shared().readTree(DIRECTORY.resolve("dashboard.json")).findValuesAsString("expr");
	}

	/**
	 * Return the rules in the format of a Prometheus rule file.
	 */
	static JsonNode rules() throws IOException {
		Map<String, Object> resource = new Yaml().load(Files.readString(DIRECTORY.resolve("prometheusrule.yaml")));
		return JsonMapper.shared().valueToTree(resource.get("spec"));
	}

	/**
	 * Return the names of the metrics that PromQL queries use.
	 */
	static Set<String> metricsOf(List<String> queries) {
		return queries.stream()
			.map((query) -> NOT_A_METRIC.matcher(query).replaceAll(" "))
			.flatMap((query) -> Pattern.compile("[a-z]\\w*").matcher(query).results())
			.map(MatchResult::group)
			.collect(Collectors.toCollection(TreeSet::new));
	}

}
