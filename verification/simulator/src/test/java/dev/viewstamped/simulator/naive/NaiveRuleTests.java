package dev.viewstamped.simulator.naive;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link NaiveRule}.
 */
@Tag("slow")
class NaiveRuleTests {

	static class Passing {

		void passes() {
		}

	}

	private static final NaiveRule HARMLESS = NaiveRule.replace("public Quorums(Configuration configuration) {",
			"private static final int HARMLESS = 0; public Quorums(Configuration configuration) {");

	@Test
	void mutationThatPassesTheTestIsNotCaught() {
		assertThat(HARMLESS.failureOf(Passing.class, "passes")).isNull();
	}

	@Test
	@Tag("thorough")
	@EnabledIf("dev.viewstamped.Thoroughness#isThorough")
	void mutationThatIsNotCaughtFailsItsTest() {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> HARMLESS.isCaughtBy(Passing.class, "passes", "AGREEMENT"));
	}

	@Test
	@Tag("thorough")
	void harmlessMutationPassesRandomRuns() {
		assertThat(HARMLESS.failureOfSeeds(3, 2)).isNull();
	}

	@Test
	@Tag("mutation")
	void undersizedQuorumIsDetectedByRandomRuns() {
		NaiveRule.replace("configuration.replicationQuorum(),", "(configuration.size() + 1) / 2,")
			.isFoundBySeeds(1, 100, "QUORUM");
	}

	@Test
	void mutationWithoutMatchIsRejected() {
		NaiveRule rule = NaiveRule.replace("nowhere in main", "");
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> rule.failureOfSeeds(1, 1))
			.withMessageContaining("nowhere in main");
	}

	@Test
	void mutationWithSeveralMatchesIsRejected() {
		NaiveRule rule = NaiveRule.replace("import java.util.List;", "");
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> rule.failureOfSeeds(1, 1))
			.withMessageContaining("dev.viewstamped.internal.protocol.replica.");
	}

	@Test
	void mutationThatDoesNotCompileIsRejected() {
		NaiveRule rule = NaiveRule.replace("record Quorums(", "klass Quorums(");
		assertThatExceptionOfType(IllegalArgumentException.class).isThrownBy(() -> rule.failureOfSeeds(1, 1))
			.withMessageContaining("does not compile");
	}

}
