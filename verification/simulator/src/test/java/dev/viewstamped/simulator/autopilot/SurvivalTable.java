package dev.viewstamped.simulator.autopilot;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.simulator.autopilot.PlatformEvent.Type;

/**
 * The table of what a group survives, as {@code docs/reference/guarantees.md} must have
 * it. Each cell has every outcome that its runs have had.
 */
final class SurvivalTable {

	private static final Set<Type> CHANGE = EnumSet.of(Type.EVICTION, Type.ROLLOUT, Type.SCALE_UP, Type.SCALE_DOWN);

	private static final Set<Type> NETWORK = EnumSet.of(Type.PARTITION, Type.STALE_DNS);

	private static final Set<Type> CRASH = EnumSet.of(Type.CRASH);

	private static final Set<Type> LOST_NODE = EnumSet.of(Type.LOST_NODE);

	private static final Set<Type> STOP = EnumSet.of(Type.STOP_OF_ALL, Type.STOP_OF_ALL_CUT_SHORT);

	private static final List<List<Integer>> COLUMNS = List.of(List.of(1), List.of(2), List.of(3), List.of(4, 5));

	private final List<PairRun.Result> results;

	SurvivalTable(List<PairRun.Result> results) {
		this.results = results;
	}

	List<String> rows() {
		Predicate<PairRun.Result> toOne = (result) -> result.run().scalesDownToOne();
		SurvivalTable scaled = new SurvivalTable(this.results.stream().filter(toOne).toList());
		Set<Type> down = EnumSet.of(Type.SCALE_DOWN);
		return Stream
			.concat(new SurvivalTable(this.results.stream().filter(toOne.negate()).toList()).commonRows().stream(),
					Stream.of(scaled.pair("Scaling down to one, and a change", down, CHANGE),
							scaled.pair("Scaling down to one, and a network fault", down, NETWORK),
							scaled.pair("Scaling down to one, and a crash", down, CRASH),
							scaled.pair("Scaling down to one, and a lost node", down, LOST_NODE),
							pair("All stop, and any other event", STOP, EnumSet.allOf(Type.class))))
			.toList();
	}

	private List<String> commonRows() {
		return List.of(single("A change", CHANGE), single("A network fault", NETWORK), single("A crash", CRASH),
				single("A lost node", LOST_NODE), single("All stop, with replacements", STOP),
				pair("Two changes", CHANGE, CHANGE), pair("Two network faults", NETWORK, NETWORK),
				pair("A change and a network fault", CHANGE, NETWORK), pair("A change and a crash", CHANGE, CRASH),
				pair("A change and a lost node", CHANGE, LOST_NODE),
				pair("A crash and a network fault", CRASH, NETWORK), pair("Two crashes", CRASH, CRASH),
				pair("A lost node and a network fault", LOST_NODE, NETWORK),
				pair("A lost node, and a crash or another", LOST_NODE, EnumSet.of(Type.CRASH, Type.LOST_NODE)));
	}

	List<String> durableRows() {
		Set<Type> kept = EnumSet.complementOf(EnumSet.of(Type.LOST_NODE, Type.SCALE_DOWN, Type.ROLLOUT));
		Set<Type> rollout = EnumSet.of(Type.ROLLOUT);
		Set<Type> down = EnumSet.of(Type.SCALE_DOWN);
		return List.of(
				single("A crash, a move, growth or a network fault",
						EnumSet.of(Type.CRASH, Type.EVICTION, Type.SCALE_UP, Type.PARTITION, Type.STALE_DNS)),
				single("All stop or lose power, and start at new addresses", STOP),
				pair("Any two of the above", kept, kept), single("A rollout onto empty volumes", rollout),
				pair("That rollout and one of the first two rows", rollout, kept), single("A lost disk", LOST_NODE),
				pair("A lost disk and one of the first two rows", LOST_NODE, kept),
				pair("Two lost disks", LOST_NODE, LOST_NODE), single("Scaling down by up to two", down),
				pair("Scaling down and any other event", down, EnumSet.allOf(Type.class)));
	}

	/**
	 * Return the row of one event. Its runs are those in which the second only adds
	 * instances, much later.
	 */
	private String single(String name, Set<Type> types) {
		return row(name,
				(result) -> types.contains(result.run().first().type()) && result.run().second().type() == Type.SCALE_UP
						&& (result.apart() || result.run().offsetSeconds() == Collections.max(PairRun.OFFSETS)));
	}

	private String pair(String name, Set<Type> some, Set<Type> others) {
		return row(name, (result) -> {
			Type first = result.run().first().type();
			Type second = result.run().second().type();
			return (some.contains(first) && others.contains(second))
					|| (others.contains(first) && some.contains(second));
		});
	}

	private String row(String name, Predicate<PairRun.Result> selected) {
		return COLUMNS.stream()
			.map((sizes) -> cell(selected.and((result) -> sizes.contains(result.run().instances()))))
			.collect(Collectors.joining(" | ", "| " + name + " | ", " |"));
	}

	private String cell(Predicate<PairRun.Result> selected) {
		Set<PairRun.Outcome> outcomes = this.results.stream()
			.filter(selected)
			.map(PairRun.Result::outcome)
			.collect(Collectors.toCollection(TreeSet::new));
		if (outcomes.size() > 1) {
			outcomes.remove(PairRun.Outcome.SURVIVES);
		}
		return outcomes.isEmpty() ? "n/a"
				: outcomes.stream().map(PairRun.Outcome::label).collect(Collectors.joining(", "));
	}

}
