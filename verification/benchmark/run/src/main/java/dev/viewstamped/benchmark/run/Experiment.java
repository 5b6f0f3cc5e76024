package dev.viewstamped.benchmark.run;

import java.util.Map;

/**
 * A measurement that starts its own processes and has its own kind of load.
 */
@FunctionalInterface
interface Experiment {

	Map<String, Experiment> ALL = Map.of(Overload.NAME, Overload::measure, Rollout.NAME, Rollout::compare,
			LightTraffic.NAME, LightTraffic::measure, FullState.NAME, FullState::compare, FullState.ALONE,
			FullState::measureAlone, ApiLineup.NAME, ApiLineup::measure);

	void measure(Options options, Results results) throws Exception;

}
