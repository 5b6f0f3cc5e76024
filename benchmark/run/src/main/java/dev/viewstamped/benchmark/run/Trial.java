package dev.viewstamped.benchmark.run;

import java.util.Map;
import java.util.function.Function;

/**
 * One row of the comparison: what is measured of the builds, each with processes of its
 * own.
 */
@FunctionalInterface
interface Trial {

	/**
	 * Measure one round.
	 * @param builds where the builds are, and how to measure
	 * @param figures where the figures of each build go
	 * @throws Exception if anything is not as it must be
	 */
	void measure(Map<Build, Options> builds, Function<Build, Figures> figures) throws Exception;

	/**
	 * A trial that measures one build after the other.
	 */
	static Trial ofEach(Measurement measurement) {
		return (builds, figures) -> {
			for (Build build : builds.keySet()) {
				measurement.measure(builds.get(build), figures.apply(build));
			}
		};
	}

	/**
	 * Measures one build.
	 */
	@FunctionalInterface
	interface Measurement {

		void measure(Options options, Figures figures) throws Exception;

	}

	/**
	 * Takes the figures of a trial.
	 */
	@FunctionalInterface
	interface Figures {

		void add(String name, double value, Limit limit);

	}

}
