package dev.viewstamped.sample.upgrade;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.watch.ChangeWriter;
import dev.viewstamped.sample.config.watch.StalledWatcher;
import dev.viewstamped.sample.config.watch.WatchClient;
import org.junit.jupiter.api.Test;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Streams changes to many watchers while replicas are killed and stopped.
 * <p>
 * Each watcher that reads must see each change once and in order, also through a client.
 * One watcher stops reading, and the stop of its replica must not wait for it. The
 * options are {@code -Dwatch.watchers} and {@code -Dwatch.port}. The logs are in
 * {@code target/watch}.
 */
class WatchVerification {

	private static final int WATCHERS = Integer.getInteger("watch.watchers", 1000);

	private static final int PORT = Integer.getInteger("watch.port", 31200);

	private static final int CHANGES_PER_STEP = 30;

	/** Waiting for a stream would take 30 seconds. */
	private static final Duration MAX_STOP_DURATION = Duration.ofSeconds(15);

	/** Neither the stalled watcher nor a command may time out on a slow machine. */
	private static final String[] SETTINGS = { "--config.watch.max-duration=1h",
			"--server.tomcat.connection-timeout=1h", "--vr.limits.command-time=1m" };

	private final SampleJar jar = SampleJar.current();

	@Test
	void eachWatcherSeesEachChangeOnceAndInOrder() throws Exception {
		Path folder = Path.of("target", "watch").toAbsolutePath();
		FileSystemUtils.deleteRecursively(folder);
		try (Deployment group = new Deployment(folder, PORT, 3, true)) {
			group.start(this.jar, SETTINGS);
			List<String> replicas = group.urls();
			group.startClient(this.jar);
			List<WatchClient> watchers = new ArrayList<>(WatchClient.spread(WATCHERS, replicas, "shop"));
			watchers.addAll(WatchClient.spread(1, group.urls().subList(3, 4), "shop"));
			int survivor = (group.primary() + 2) % 3;
			try (ChangeWriter writer = new ChangeWriter(replicas, "shop");
					StalledWatcher stalled = new StalledWatcher(replicas.get(survivor))) {
				writer.awaitMore(CHANGES_PER_STEP);
				kill(group, (survivor + 1) % 3, writer);
				kill(group, (survivor + 2) % 3, writer);
				assertThat(StalledWatcher.countStalled(new Http(replicas.get(survivor)))).as(stalled.toString())
					.isPositive();
				stop(group, survivor, writer);
				kill(group, group.primary(), writer);
				System.out.printf("Each of %d watchers saw %d changes once and in order%n", watchers.size(),
						writer.verifySeenBy(watchers));
			}
			finally {
				watchers.forEach(WatchClient::close);
			}
		}
	}

	private void kill(Deployment group, int id, ChangeWriter writer) throws Exception {
		System.out.printf("Killing member %d (%s) with %d streams%n", id,
				group.member(id).node().path("role").asString(), countStreams(group.member(id)));
		group.member(id).process().kill();
		restart(group, id, writer);
	}

	private void stop(Deployment group, int id, ChangeWriter writer) throws Exception {
		int streams = countStreams(group.member(id));
		long startNanos = System.nanoTime();
		group.member(id).process().stop();
		Duration duration = Duration.ofNanos(System.nanoTime() - startNanos);
		System.out.printf("Stopped member %d with %d streams, one of them stalled, in %d ms%n", id, streams,
				duration.toMillis());
		assertThat(duration).isLessThan(MAX_STOP_DURATION);
		restart(group, id, writer);
	}

	private void restart(Deployment group, int id, ChangeWriter writer) throws Exception {
		writer.awaitMore(CHANGES_PER_STEP);
		group.restart(id, this.jar, SETTINGS);
		group.awaitReady();
		writer.awaitMore(CHANGES_PER_STEP);
	}

	private static int countStreams(SampleProcess member) {
		return Http.json(new Http(member.url()).get("/actuator/metrics/config.watch.streams"))
			.at("/measurements/0/value")
			.asInt();
	}

}
