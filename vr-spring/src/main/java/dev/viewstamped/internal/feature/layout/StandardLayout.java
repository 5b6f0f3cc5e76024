package dev.viewstamped.internal.feature.layout;

import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.internal.feature.event.EventExtension;
import dev.viewstamped.internal.feature.lock.FencingTokens;
import dev.viewstamped.internal.feature.lock.LockTable;
import dev.viewstamped.internal.feature.timer.Timers;
import dev.viewstamped.internal.group.FeatureLayout;
import dev.viewstamped.internal.group.FeatureLayout.Maps;
import dev.viewstamped.internal.map.ExpiryTimes;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateArea.Reserve;
import dev.viewstamped.internal.protocol.state.StateLayout;

/**
 * The {@link StateLayout} of every group. It limits HTTP sessions, shared caches, the
 * outbox and timers to shares of the state quota, so that none can crowd out the
 * application's data. The maps of optional integrations, such as Spring Session, are
 * declared here so that all members compute the same quota usage, whatever is on their
 * classpath.
 */
public final class StandardLayout {

	/**
	 * The maps of cache invalidations. They are bounded, so they are in no quota area.
	 */
	private static final Maps CACHE = new Maps("vr.cache.", null, false);

	/** The buckets of a gateway's rate limiter, which are bounded too. */
	private static final List<Maps> GATEWAY = List.of(new Maps("vr.gateway.", null, false),
			new Maps(ExpiryTimes.treeName("vr.gateway."), null, false));

	/**
	 * The layout with the default quota shares for sessions, outbox, timers and caches.
	 */
	public static final StateLayout DEFAULT = of(75, 10, 15, 20);

	private StandardLayout() {
	}

	public static StateLayout of(int sessionsPercent, int outboxPercent, int timersPercent, int cachesPercent) {
		return new FeatureLayout(Stream
			.of(sessionMaps(sessionsPercent), EventExtension.maps(outboxPercent), Timers.maps(timersPercent),
					LockTable.maps(), sharedCacheMaps(cachesPercent), List.of(CACHE), GATEWAY)
			.flatMap(List::stream)
			.toList(), new FencingTokens.Stored());
	}

	private static List<Maps> sharedCacheMaps(int percent) {
		StateArea caches = new StateArea(5, "caches", percent, Reserve.NEVER, false, StateArea.REJECTED,
				"Shorten the time to live of shared caches", true);
		String prefix = "vr.cache.shared.";
		return List.of(new Maps(prefix, caches, true), new Maps(ExpiryTimes.treeName(prefix), caches, true));
	}

	private static List<Maps> sessionMaps(int percent) {
		return List.of(new Maps("vr.session",
				new StateArea(1, "sessions", percent, Reserve.ALWAYS, false,
						"anonymous sessions are evicted, and new sessions are rejected if there are none to evict",
						"Store less data in sessions, shorten their timeout", true),
				true, true));
	}

}
