package dev.viewstamped.sample.config.watch;

import java.time.Duration;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;

/**
 * Settings of the streams of changes.
 *
 * @param maxStreams Number of streams that one instance serves at the same time.
 * @param maxDuration Time after which a stream ends, so that the watcher has to
 * authenticate again.
 * @param heartbeatInterval Time after which a quiet stream receives its current position.
 */
@ConfigurationProperties("config.watch")
record WatchProperties(@DefaultValue("2000") int maxStreams, @DefaultValue("5m") Duration maxDuration,
		@DefaultValue("10s") Duration heartbeatInterval) {

	WatchProperties {
		Assert.isTrue(maxStreams > 0, () -> "config.watch.max-streams must be positive, but is " + maxStreams);
		requireOneSecond("config.watch.max-duration", maxDuration);
		requireOneSecond("config.watch.heartbeat-interval", heartbeatInterval);
	}

	private static void requireOneSecond(String property, Duration duration) {
		Assert.isTrue(duration.toSeconds() >= 1,
				() -> property + " must be at least 1s, but is " + duration.toMillis() + "ms");
	}

}
