package dev.viewstamped.simulator.workload;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.protocol.state.PageOverflow;

/**
 * Gives old pages almost no room, so that checkpoints, transfers and queries regularly
 * read theirs from an overflow. Every fifth write to it fails. Which pages move depends
 * on the garbage collector, but nothing that a run can observe does, because no read is
 * ever ended.
 */
public final class SimulatedOverflow implements PageOverflow {

	private static final int STEP_BYTES = 1024;

	private int writes;

	public static OldPages oldPages() {
		return oldPages(Runnable::run);
	}

	static OldPages oldPages(Executor sweeper) {
		return new OldPages(new OldPages.Limits(0, STEP_BYTES, 0, Long.MAX_VALUE), new SimulatedOverflow(), sweeper);
	}

	@Override
	public List<Supplier<byte[]>> store(List<byte[]> pages, boolean forRead) {
		return (++this.writes % 5 == 0) ? List.of()
				: pages.stream().<Supplier<byte[]>>map((page) -> page.clone()::clone).toList();
	}

}
