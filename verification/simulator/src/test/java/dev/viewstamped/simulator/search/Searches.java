package dev.viewstamped.simulator.search;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The searches that the tests run. Each one prints its bounds and its result. A violated
 * property fails the test with the schedule that leads to it.
 */
final class Searches {

	private Searches() {
	}

	static SearchResult normalCase() {
		return fromBootstrapped("normal case", Bounds.of(50_000).requests(1, 2).submittedAnywhere().clocks(1, 0));
	}

	static SearchResult twoRequests() {
		return fromBootstrapped("two requests", Bounds.of(50_000).requests(2, 2).clocks(1, 0));
	}

	static SearchResult recovery() {
		return fromBootstrapped("recovery", Bounds.of(50_000).requests(1, 1).restarts(1));
	}

	static SearchResult viewChange() {
		return fromBootstrapped("view change", Bounds.of(50_000).requests(1, 1).clocks(0, 2).lastView(1));
	}

	static SearchResult viewChangeWithRestart() {
		return fromBootstrapped("view change with a restart",
				Bounds.of(1_000_000).requests(1, 1).restarts(1).commonClock(0, 1).lastView(1));
	}

	static SearchResult viewChangeWithRestartAndIndependentClocks() {
		return fromBootstrapped("view change with a restart and single clocks",
				Bounds.of(1_000_000).requests(1, 1).restarts(1).clocks(0, 2).lastView(1));
	}

	static SearchResult bootstrap() {
		return fromStart("bootstrap", Bounds.of(10_000));
	}

	static SearchResult bootstrapWithRestarts() {
		return fromStart("bootstrap with two restarts", Bounds.of(400_000).restarts(2).identities(5));
	}

	static SearchResult fromBootstrapped(String name, Bounds bounds) {
		return print(new Search(name, bounds).fromBootstrapped());
	}

	static SearchResult fromStart(String name, Bounds bounds) {
		return print(new Search(name, bounds).fromStart());
	}

	static SearchResult fromAppliedCommand(String name, Bounds bounds) {
		return print(new Search(name, bounds).fromAppliedCommand());
	}

	private static SearchResult print(SearchResult result) {
		System.out.println(result);
		assertThat(result.violation()).as("%s", result).isEmpty();
		return result;
	}

}
