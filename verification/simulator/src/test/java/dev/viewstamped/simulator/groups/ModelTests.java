package dev.viewstamped.simulator.groups;

import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;

import dev.viewstamped.Thoroughness;
import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs of {@link ModelRun}. {@code -Dseeds=N} sets their number, {@code -DfirstSeed=S}
 * sets the first seed, and {@code -Dseed=S} performs a single run and prints its events.
 */
class ModelTests {

	/** Refuses an entry in an old form, before the model could see it misread. */
	private static final String RENAME_RULE = "if (!absent.isEmpty() &&";

	/** Faults that the library has had where two features meet. */
	static final List<Mutation> MUTATIONS = List.of(
			new Mutation("gives an enum constant its Java name in an index",
					NaiveRule
						.replace("String name = of(constant); names.add(name);",
								"String name = constant.name(); names.add(name);")
						// The library would refuse the index, before the model could see
						// it
						.and("return known != null && known.contains(index.treeName());", "return false;"),
					1),
			new Mutation("does not migrate what a command writes behind a migration",
					NaiveRule.replace("this.work.migrateWrites();", "").and(RENAME_RULE, "if (false &&"), 1),
			new Mutation("takes a permutation of the bytes for an unchanged value", NaiveRule.replace(
					"if (this.migrated) {",
					"if (this.migrated && !java.util.Arrays.equals(new String(before).chars().sorted().toArray(), new String(codec.encode(current)).chars().sorted().toArray())) {")
				.and(RENAME_RULE, "if (false &&"), 1),
			new Mutation("judges the entries of another group by its own clock",
					NaiveRule.replace("excerpt::map), this.grant.timeNanos());", "excerpt::map), local.timeNanos());"),
					1),
			new Mutation("runs a timer without the properties that it does not know",
					NaiveRule.replace("decodes ? this.mapper.lossInCommand(command, handler.type()) : null,", "null,"),
					1),
			new Mutation("serves a map that lacks a deleted migration",
					NaiveRule
						.replace("return this.function == null && !isComplete(view)",
								"return false && !isComplete(view)")
						.and(RENAME_RULE, "if (false &&"),
					1),
			new Mutation("serves linearizable reads at the time of the last entry",
					NaiveRule.replace("return this.stateMachine.nextExpiryNanos() <= timeNanos;", "return false;"), 1),
			new Mutation("shows handlers a level that only its own group has",
					NaiveRule.replace("return this.work.level();", "return this.invocation.versions().level();"), 1));

	private static final int SEEDS_PER_MUTATION = 500;

	@ParameterizedTest
	@FieldSource("MUTATIONS")
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	@Tag("mutation")
	void mutationIsFound(Mutation mutation) {
		System.out.printf("A library that %s: %s%n", mutation, mutation.rule()
			.isFoundBySeeds(ModelRun.class, mutation.firstSeed(), SEEDS_PER_MUTATION, ModelRun.NAME));
	}

	@Test
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	@Tag("thorough")
	void depotAgreesWithItsModel() {
		long first = Long.getLong("firstSeed", 1);
		List<String> failures = LongStream.range(first, first + Long.getLong("seeds", Thoroughness.runs(15)))
			.parallel()
			.mapToObj((seed) -> ModelRun.firstFailure(seed, 1))
			.filter(Objects::nonNull)
			.map((failure) -> {
				System.out.println(failure.getMessage());
				return String.valueOf(failure.getMessage()).lines().findFirst().orElseThrow();
			})
			.toList();
		assertThat(failures).as("failing seeds").isEmpty();
	}

	@Test
	@Tag("thorough")
	@DisabledIfSystemProperty(named = "seed", matches = ".+")
	void sameSeedProducesSameRun() {
		assertThat(new ModelRun(1, false).run()).isEqualTo(new ModelRun(1, false).run());
	}

	@Test
	@EnabledIfSystemProperty(named = "seed", matches = ".+")
	void oneRun() {
		new ModelRun(Long.getLong("seed"), true).run();
	}

	/**
	 * A reverted fix.
	 *
	 * @param firstSeed a seed whose run finds it, or after which one soon does
	 */
	record Mutation(String description, NaiveRule rule, long firstSeed) {

		@Override
		public String toString() {
			return this.description;
		}

	}

}
