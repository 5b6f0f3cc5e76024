package dev.viewstamped.faults;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.CatalogRelease2.Comparison;
import dev.viewstamped.faults.harness.Browser;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Reads the index of a {@link CatalogApplication}, and fails unless each answer is either
 * complete or a retryable refusal. Thread-safe.
 */
final class IndexReader {

	static final String COMPLETE = "complete";

	static final String EQUAL_TO_SCAN = "equal to a scan";

	static final String INCOMPLETE = "refused (index-incomplete)";

	private final Map<String, Long> outcomes = new ConcurrentSkipListMap<>();

	void verifyCategory(int replica, int category, boolean stale, List<Integer> expected) {
		String path = "/categories/%d?stale=%b".formatted(category, stale);
		read(replica, path, Integer[].class).ifPresent((items) -> {
			assertThat(List.of(items)).as("%s at replica %d", path, replica).isEqualTo(expected);
			record(COMPLETE);
		});
	}

	void compareWithScan(int replica) {
		read(replica, "/comparison?stale=true", Comparison.class).ifPresent((comparison) -> {
			assertThat(comparison).as("index of replica %d", replica)
				.isEqualTo(new Comparison(comparison.scanned(), comparison.scanned(), List.of()));
			record(EQUAL_TO_SCAN);
		});
	}

	private <T> Optional<T> read(int replica, String path, Class<T> type) {
		Response response = new Browser().get(replica, path);
		if (response.status() == 200) {
			return Optional.of(JsonMapper.shared().readValue(response.body(), type));
		}
		record(switch (response.status()) {
			case Response.NONE -> "no response";
			case 404 -> "not in release 1";
			case 429, 503 ->
				"refused (%s)".formatted(JsonMapper.shared().readTree(response.body()).path("code").asString(""));
			default -> throw new AssertionError("Replica %d answered %s with %s".formatted(replica, path, response));
		});
		return Optional.empty();
	}

	private void record(String outcome) {
		this.outcomes.merge(outcome, 1L, Long::sum);
	}

	long count(String outcome) {
		return this.outcomes.getOrDefault(outcome, 0L);
	}

	@Override
	public String toString() {
		return "Reads of the index: " + this.outcomes;
	}

}
