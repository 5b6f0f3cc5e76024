package dev.viewstamped.sample.config.watch;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import dev.viewstamped.sample.config.ConfigServiceApplication;
import dev.viewstamped.sample.config.Http;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeout;

/**
 * Tests streams of changes while replicas fail. {@code WatchVerification} does the same
 * with real processes and many watchers.
 */
@Tag("slow")
@Tag("thorough")
class WatchFailoverTests {

	/**
	 * The steps share one test because each start takes seconds.
	 */
	@Test
	void watchersSurviveCrashAndDoNotDelayStop() throws Exception {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(ConfigServiceApplication.class)
			.property("vr.storage.mode", "memory")
			.timeout(Duration.ofMinutes(2))
			.build()) {
			cluster.start();
			List<String> urls = IntStream.range(0, 3).mapToObj(cluster::baseUrl).toList();
			List<WatchClient> watchers = WatchClient.spread(12, urls, "shop");
			try (ChangeWriter writer = new ChangeWriter(urls, "shop")) {
				writer.awaitMore(2);
				cluster.kill(cluster.primary());
				writer.awaitMore(3);
				writer.verifySeenBy(watchers);
			}
			finally {
				watchers.forEach(WatchClient::close);
			}
			int stopped = cluster.runningMembers().get(0);
			try (StalledWatcher stalled = new StalledWatcher(urls.get(stopped))) {
				// Waiting for a stream would take 30 seconds
				assertTimeout(Duration.ofSeconds(25), () -> cluster.stop(stopped), stalled.toString());
			}
			HttpResponse<String> withoutQuorum = new Http(urls.get(cluster.runningMembers().get(0)))
				.get("/api/v1/watch");
			assertThat(withoutQuorum.statusCode()).isEqualTo(200);
			assertThat(withoutQuorum.body()).startsWith("retry: ").contains("without a quorum");
		}
	}

}
