package dev.viewstamped.simulator.search;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Searches that are small enough to run exhaustively. Those that take more than a few
 * seconds run only in the {@code simulate} profile.
 */
@Tag("slow")
@Tag("thorough")
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("search")
class SmallWorldsTests {

	@Test
	void normalCaseWithLosses() {
		SearchResult result = Searches.normalCase();
		assertThat(result.exhausted()).isTrue();
		assertThat(result.maxApplied()).isEqualTo(1);
	}

	@Test
	void normalCaseWithTwoRequests() {
		SearchResult result = Searches.twoRequests();
		assertThat(result.exhausted()).isTrue();
		assertThat(result.maxApplied()).isEqualTo(2);
	}

	@Test
	void recoveryInTheNormalCase() {
		SearchResult result = Searches.recovery();
		assertThat(result.exhausted()).isTrue();
		assertThat(result.recovered()).isPositive();
	}

	@Test
	void viewChangeWithIndependentClocks() {
		SearchResult result = Searches.viewChange();
		assertThat(result.exhausted()).isTrue();
		assertThat(result.lastView()).isEqualTo(1);
	}

	@Test
	@Tag("long-search")
	void viewChangeWithACrashAndRecovery() {
		SearchResult result = Searches.viewChangeWithRestart();
		assertThat(result.exhausted()).isTrue();
		assertThat(result.lastView()).isEqualTo(1);
		assertThat(result.recovered()).isPositive();
	}

	@Test
	@Tag("long-search")
	void viewChangeWithRecoveryAndIndependentClocks() {
		SearchResult result = Searches.viewChangeWithRestartAndIndependentClocks();
		assertThat(result.exhausted()).isTrue();
		assertThat(result.lastView()).isEqualTo(1);
		assertThat(result.recovered()).isPositive();
	}

	@Test
	void bootstrapWithoutRestarts() {
		SearchResult result = Searches.bootstrap();
		assertThat(result.exhausted()).isTrue();
		assertThat(result.types()).contains("Propose", "Consent");
	}

	@Test
	@Tag("long-search")
	void bootstrapWithTwoRestarts() {
		SearchResult result = Searches.bootstrapWithRestarts();
		assertThat(result.exhausted()).isTrue();
		assertThat(result.recovered()).isPositive();
		assertThat(result.types()).contains("Withdraw");
	}

}
