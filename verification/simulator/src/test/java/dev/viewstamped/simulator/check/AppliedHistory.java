package dev.viewstamped.simulator.check;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The commands that a process has applied.
 *
 * @param restored the state that it resumed from
 * @param applied the commands that it has applied since, in order
 * @param state its current state, or {@code null} if only the commands are known
 */
public record AppliedHistory(RestoredState restored, List<Applied> applied, @Nullable RestoredState state) {

	/**
	 * Create a history that starts from the empty state.
	 * @param applied the commands
	 */
	static AppliedHistory all(List<Applied> applied) {
		return new AppliedHistory(RestoredState.NOTHING, applied, null);
	}

}
