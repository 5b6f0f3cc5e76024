package dev.viewstamped.simulator.search;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Searches that are too large for every build. They run only in the {@code simulate}
 * profile.
 */
@Tag("slow")
@Tag("long-search")
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("search")
class LargerWorldsTests {

	private static final int WORLDS = 1_000_000;

	@Test
	void viewChangeWithTwoRequestsAndARestart() {
		Searches.fromBootstrapped("view change with two requests and a restart",
				Bounds.of(WORLDS).requests(2, 2).restarts(1).commonClock(0, 1).lastView(1));
	}

	@Test
	void viewChangeWithTwoRestarts() {
		Searches.fromBootstrapped("view change with two restarts",
				Bounds.of(WORLDS).requests(1, 1).restarts(2).commonClock(0, 1).lastView(1));
	}

	@Test
	void groupOfFourWithARestart() {
		SearchResult result = Searches.fromBootstrapped("a group of four with a restart",
				Bounds.of(WORLDS).members(4).requests(1, 1).restarts(1));
		assertThat(result.exhausted()).isTrue();
		assertThat(result.recovered()).isPositive();
	}

	/**
	 * This search reaches its budget before it has visited every world.
	 */
	@Test
	void groupOfFourWithTwoRestarts() {
		SearchResult result = Searches.fromBootstrapped("a group of four with two restarts",
				Bounds.of(WORLDS).members(4).requests(1, 1).restarts(2));
		assertThat(result.recovered()).isPositive();
	}

	@Test
	void viewChangeInAGroupOfFourWithARestart() {
		Searches.fromBootstrapped("view change in a group of four with a restart",
				Bounds.of(WORLDS).members(4).requests(1, 1).restarts(1).commonClock(0, 1).lastView(1));
	}

	@Test
	void twoViewChangesAfterACommand() {
		Searches.fromAppliedCommand("two view changes", Bounds.of(WORLDS).requests(2, 1).commonClock(0, 2).lastView(2));
	}

	@Test
	void bootstrapWithRestartAndTimeouts() {
		SearchResult result = Searches.fromStart("bootstrap with a restart and timeouts",
				Bounds.of(WORLDS).restarts(1).commonClock(0, 1).identities(6));
		assertThat(result.exhausted()).isTrue();
		assertThat(result.types()).contains("Withdraw");
	}

	@Test
	void bootstrapWithTwoRestartsAndMoreRequests() {
		Searches.fromStart("bootstrap with two restarts and more requests",
				Bounds.of(WORLDS).restarts(2).identities(6));
	}

}
