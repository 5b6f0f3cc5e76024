package dev.viewstamped.benchmark.run;

import java.util.Map;
import java.util.function.Function;

/**
 * One row of the comparison. Each build is measured with its own processes.
 */
@FunctionalInterface
interface Trial {

	/**
	 * Measure one round.
	 * @param builds the location and measurement options of each build
	 * @param figures the result collector of each build, which any thread may call
	 * @throws Exception if the trial fails
	 */
	void measure(Map<Build, Options> builds, Function<Build, Figures> figures) throws Exception;

	/**
	 * Create a trial that measures the builds one after the other.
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
	 * Collects the results of a trial.
	 */
	@FunctionalInterface
	interface Figures {

		void add(String name, double value, Limit limit);

	}

}
