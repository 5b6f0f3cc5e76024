package dev.viewstamped.simulator.workload;

import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;

import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.simulator.EventQueue;
import org.jspecify.annotations.Nullable;

/**
 * The thread that sweeps the old pages of one process. Sweeps take no time until they are
 * slowed down, and then do all their work at the end of their time.
 */
public final class SimulatedSweeper {

	private final OldPages oldPages = SimulatedOverflow.oldPages(this::execute);

	private final Queue<Runnable> queued = new ArrayDeque<>();

	private @Nullable EventQueue events;

	/** Makes every step start a sweep, whatever the garbage collector has freed. */
	@SuppressWarnings("UnusedVariable") // Only its reachability matters
	private @Nullable Snapshot pinned;

	private long sweepNanos;

	private long endNanos;

	OldPages oldPages() {
		return this.oldPages;
	}

	/** Let sweeps take simulated time. Call this before the state first changes. */
	public void runOn(EventQueue queue) {
		this.events = queue;
		StateMaps other = new StateMaps(StateLayout.UNDIVIDED, this.oldPages);
		other.map("pinned").put(new byte[1], new byte[1]);
		this.pinned = other.snapshot();
	}

	/**
	 * Make each sweep take the given time, for a period at whose end all have finished.
	 */
	public void slowDown(long eachNanos, long periodNanos) {
		this.sweepNanos = eachNanos;
		this.endNanos = Objects.requireNonNull(this.events).nowNanos() + periodNanos;
	}

	private void execute(Runnable sweep) {
		EventQueue queue = this.events;
		long nanos = (queue != null) ? Math.min(this.sweepNanos, this.endNanos - queue.nowNanos()) : 0;
		if (queue == null || (nanos <= 0 && this.queued.isEmpty())) {
			sweep.run();
		}
		else {
			this.queued.add(sweep);
			queue.after(Math.max(0, nanos), () -> this.queued.remove().run());
		}
	}

}
