package dev.viewstamped.internal.feature.layout;

import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.internal.feature.cache.InvalidationLog;
import dev.viewstamped.internal.feature.event.EventExtension;
import dev.viewstamped.internal.feature.lock.FencingTokens;
import dev.viewstamped.internal.feature.lock.LockTable;
import dev.viewstamped.internal.feature.session.SessionStore;
import dev.viewstamped.internal.feature.timer.Timers;
import dev.viewstamped.internal.group.FeatureLayout;
import dev.viewstamped.internal.protocol.state.StateLayout;

/**
 * The {@link StateLayout} of every group. It limits the library's features to shares of
 * the quota, so that none of them can crowd out the application. It covers all features,
 * whichever extensions this process has.
 */
public final class StandardLayout {

	/** The layout with the default shares. */
	public static final StateLayout DEFAULT = of(75, 10, 15);

	private StandardLayout() {
	}

	public static StateLayout of(int sessionsPercent, int outboxPercent, int timersPercent) {
		return new FeatureLayout(Stream
			.of(SessionStore.maps(sessionsPercent), EventExtension.maps(outboxPercent), Timers.maps(timersPercent),
					LockTable.maps(), InvalidationLog.maps())
			.flatMap(List::stream)
			.toList(), new FencingTokens.Stored());
	}

}
