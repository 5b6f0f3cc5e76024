package dev.viewstamped.simulator.groups;

import java.util.List;
import java.util.function.Function;

import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.spi.CandidateBean;

/**
 * What the members of a group run besides the {@link Ledger}.
 *
 * @param level the application level
 * @param maxCommandBytes the command size, as the service knows it
 * @param beans creates further beans
 */
record Release(int level, int maxCommandBytes, Function<ReplicatedState, List<CandidateBean>> beans) {

	static final Release LEDGER_ONLY = new Release(0, GroupsOptions.MAX_COMMAND_BYTES, (state) -> List.of());

	static Release of(int level, Function<ReplicatedState, Object> bean) {
		return new Release(level, GroupsOptions.MAX_COMMAND_BYTES,
				(state) -> List.of(CandidateBean.of("release", bean.apply(state))));
	}

}
