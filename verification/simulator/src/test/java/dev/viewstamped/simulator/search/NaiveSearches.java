package dev.viewstamped.simulator.search;

import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Short searches for the loss of an applied command, intended to be run with mutations.
 * With the real code, they find nothing.
 */
final class NaiveSearches {

	private NaiveSearches() {
	}

	static void inAViewChange() {
		Search search = new Search("loss in a view change",
				Bounds.of(20_000).requests(1, 1).commonClock(0, 1).lastView(1));
		find(search, search.lookingFor("EXECUTED-COMMIT-OP").fromBootstrapped());
	}

	static void afterARestart() {
		find(new Search("loss after a restart",
				Bounds.of(20_000).requests(1, 1).restarts(1).commonClock(0, 1).lastView(1)));
	}

	static void afterARecovery() {
		find(new Search("loss after a recovery",
				Bounds.of(200_000).requests(1, 1).restarts(1).commonClock(0, 1).lastView(1)));
	}

	static void inTwoViewChanges() {
		Search search = new Search("loss in two view changes",
				Bounds.of(200_000).requests(2, 1).commonClock(0, 2).lastView(2));
		find(search, search.lookingFor("LOST").fromAppliedCommand());
	}

	private static void find(Search search) {
		find(search, search.lookingFor("LOST").fromBootstrapped());
	}

	private static void find(Search search, SearchResult result) {
		System.out.println(result);
		if (!result.shortest().isEmpty()) {
			Replay replay = search.replay();
			List<Step> schedule = result.shortest();
			schedule.subList(0, schedule.size() - 1).forEach(replay::take);
			assertThat(replay.violationOf(schedule.get(schedule.size() - 1))).as("replayed")
				.isEqualTo(result.violation());
		}
		assertThat(result.violation()).as("%s", result).isEmpty();
	}

}
