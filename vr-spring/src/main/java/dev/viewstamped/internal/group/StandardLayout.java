package dev.viewstamped.internal.group;

import java.util.List;

import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateArea.Reserve;
import dev.viewstamped.internal.protocol.state.StateLayout;
import org.jspecify.annotations.Nullable;

/**
 * The {@link StateLayout} of a {@link ReplicaGroup}. It limits the library's features to
 * shares of the quota, so that none of them can crowd out the application. It covers all
 * features, whichever extensions this process has.
 */
public final class StandardLayout implements StateLayout {

	/** The name of the value that holds the last fencing token. */
	public static final String FENCING_TOKEN = "vr.lock.token";

	private static final String REJECTED = "commands that add to this share are rejected";

	private static final StateArea LOCKS = new StateArea(4, "locks", 100, Reserve.ALWAYS, false, REJECTED,
			"Release locks");

	/** Leaves at least half of the quota to the application. */
	public static final StandardLayout DEFAULT = new StandardLayout(25, 10, 15);

	private final StateArea sessions;

	private final StateArea outbox;

	private final StateArea timers;

	private final List<StateArea> areas;

	public StandardLayout(int sessionsPercent, int outboxPercent, int timersPercent) {
		this.sessions = new StateArea(1, "sessions", sessionsPercent, Reserve.ALWAYS, false,
				"anonymous sessions are evicted, and new sessions are rejected if there are none to evict",
				"Store less data in sessions, shorten their timeout");
		this.outbox = new StateArea(2, "outbox", outboxPercent, Reserve.ON_REMOVAL, false, REJECTED,
				"Fix the listener that is failing or falling behind, retry or discard parked events");
		// Timers that expire sessions or leases are bounded by the number of those
		this.timers = new StateArea(3, "timers", timersPercent, Reserve.ON_REMOVAL, true, REJECTED,
				"Cancel timers, retry or discard parked ones");
		this.areas = List.of(APPLICATION, this.sessions, this.outbox, this.timers, LOCKS);
	}

	@Override
	public List<StateArea> areas() {
		return this.areas;
	}

	/**
	 * {@inheritDoc} The events of the latest command do not count, because the next
	 * publishing command replaces them.
	 */
	@Override
	public @Nullable StateArea areaOf(String map) {
		if (!map.startsWith(HandlerRegistry.OWN_PREFIX)) {
			return APPLICATION;
		}
		if (map.equals("vr.sessions") || map.startsWith("vr.session.")) {
			return this.sessions;
		}
		if (map.equals("vr.locks") || map.startsWith("vr.lock.")) {
			return LOCKS;
		}
		return switch (map) {
			case "vr.events" -> null;
			case "vr.outbox", "vr.outbox.parked" -> this.outbox;
			case "vr.timers", "vr.timer.failures", "vr.timer.parked", "vr.timer.owners" -> this.timers;
			default -> APPLICATION;
		};
	}

	/**
	 * {@inheritDoc} It starts without lock requests and leases, but with the last fencing
	 * token.
	 */
	@Override
	public boolean survivesRestore(String map) {
		return areaOf(map) != LOCKS || map.equals(FENCING_TOKEN);
	}

}
