package dev.viewstamped.internal.feature.event;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.FeedEvent;
import dev.viewstamped.FeedEvent.Kind;
import dev.viewstamped.MapChange;
import dev.viewstamped.MapChange.Cause;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.MediaType;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.util.Assert;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a receiver that keeps a copy of a map through its feed.
 */
@Tag("thorough")
@Timeout(180)
class FeedTests {

	private static final Map<Integer, MapChange<Integer, String>> COPY = new ConcurrentHashMap<>();

	private static final Queue<Kind> ANNOUNCED = new ConcurrentLinkedQueue<>();

	private static volatile boolean down;

	@BeforeEach
	void reset() {
		COPY.clear();
		ANNOUNCED.clear();
		down = false;
	}

	private static EmbeddedVrCluster.Builder cluster(Class<?>... listener) {
		return EmbeddedVrCluster.of(Application.class, Notes.class, (listener.length > 0) ? listener[0] : Notes.class)
			.property("vr.locks.lease", "2s")
			.property("management.endpoints.web.exposure.include", "vr")
			.property("management.endpoint.vr.access", "unrestricted")
			.property("management.endpoint.vr.show-values", "always")
			.property("management.endpoint.vr.allow-corrections", true);
	}

	private static void awaitCopyOf(Notes notes, Kind... announced) {
		Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
			assertThat(ANNOUNCED).containsSubsequence(announced);
			assertThat(COPY.values().stream().collect(Collectors.toMap(MapChange::key, (it) -> "" + it.after())))
				.isEqualTo(notes.all());
		});
	}

	@Test
	void copyFollowsThroughAnOutageAFailoverAndARestore(@TempDir Path directory) {
		Path withoutFeed = directory.resolve("first.vrbackup");
		Path withFeed = directory.resolve("second.vrbackup");
		try (EmbeddedVrCluster cluster = cluster().size(1).build()) {
			cluster.start();
			cluster.replica(0).getBean(Notes.class).put(0, 5000, "existing");
			cluster.takeBackup(0, withoutFeed);
		}
		down = true;
		try (EmbeddedVrCluster cluster = cluster(Copier.class).property("vr.restore.from", withoutFeed).build()) {
			cluster.start();
			int primary = cluster.primary();
			int backup = cluster.backup();
			Notes notes = cluster.replica(backup).getBean(Notes.class);
			MockMvcTester web = MockMvcTester.from((WebApplicationContext) cluster.replica(backup));
			Awaitility.await()
				.untilAsserted(() -> assertThat(web.get().uri("/actuator/vr/events")).bodyJson()
					.isLenientlyEqualTo(
							"""
									{"feeds": [{"id": "copy", "map": "notes", "state": "existing", "existing": {"mapSize": 5000}}]}"""));
			notes.put(4990, 5010, "before the failover");
			cluster.kill(primary);
			notes.remove(10);
			notes.remove(4000);
			down = false;
			awaitCopyOf(notes, Kind.EXISTING_STARTED, Kind.EXISTING_ENDED);
			assertThat(ANNOUNCED).doesNotContain(Kind.GAP);

			cluster.takeBackup(backup, withFeed);
			notes.put(5005, 5020, "after the backup");
			awaitCopyOf(notes, Kind.EXISTING_ENDED);
		}
		ANNOUNCED.clear();
		try (EmbeddedVrCluster cluster = cluster(Copier.class).size(1).property("vr.restore.from", withFeed).build()) {
			cluster.start();
			awaitCopyOf(cluster.replica(0).getBean(Notes.class), Kind.GAP, Kind.EXISTING_STARTED, Kind.EXISTING_ENDED);
		}
	}

	@Test
	void changesTellTheirUserAndAnOperatorAsksForTheExistingEntries() {
		try (EmbeddedVrCluster cluster = cluster(Copier.class).size(1).build()) {
			cluster.start();
			Notes notes = cluster.replica(0).getBean(Notes.class);
			awaitCopyOf(notes, Kind.EXISTING_ENDED);
			SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ann", "", "USER"));
			try {
				notes.put(0, 1, "first");
			}
			finally {
				SecurityContextHolder.clearContext();
			}
			cluster.clock().advance(Duration.ZERO);
			assertThat(COPY.get(0)).extracting(MapChange::cause, MapChange::command, MapChange::user)
				.containsExactly(Cause.COMMAND, "notes.put", "ann");

			MockMvcTester web = MockMvcTester.from((WebApplicationContext) cluster.replica(0));
			String entry = "/actuator/vr/entries/notes?key=0";
			assertThat(web.post()
				.uri(entry)
				.principal(() -> "bob")
				.header("If-Match",
						Objects.requireNonNull(web.get().uri(entry).exchange().getResponse().getHeader("ETag")))
				.contentType(MediaType.APPLICATION_JSON)
				.content("\"second\"")).hasStatusOk();
			cluster.clock().advance(Duration.ZERO);
			assertThat(COPY.get(0)).extracting(MapChange::cause, MapChange::before, MapChange::after, MapChange::user)
				.containsExactly(Cause.OPERATOR, "first", "second", "bob");

			COPY.clear();
			ANNOUNCED.clear();
			assertThat(web.post().uri("/actuator/vr/events/copy")).hasStatusOk();
			awaitCopyOf(notes, Kind.EXISTING_STARTED, Kind.EXISTING_ENDED);
			assertThat(COPY.get(0)).extracting(MapChange::cause, MapChange::user).containsExactly(Cause.EXISTING, null);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	static class Notes {

		private final ReplicatedMap<Integer, String> notes;

		Notes(ReplicatedState state) {
			this.notes = state.map("notes", Integer.class, String.class);
		}

		@ReplicatedCommand("notes.put")
		void put(int from, int to, String text) {
			IntStream.range(from, to).forEach((key) -> this.notes.put(key, text));
		}

		@ReplicatedCommand("notes.remove")
		void remove(int key) {
			this.notes.remove(key);
		}

		@ReplicatedQuery("notes.all")
		Map<Integer, String> all() {
			return this.notes.entries().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
		}

	}

	static class Copier {

		@ReplicatedEventListener(map = "notes", delivery = Delivery.ONE_INSTANCE, id = "copy", includeExisting = true,
				concurrency = 3)
		void on(List<MapChange<Integer, String>> changes) {
			Assert.state(!down, "The receiver is down");
			changes.forEach((change) -> COPY.compute(change.key(), (_, _) -> (change.after() != null) ? change : null));
		}

		@ReplicatedEventListener(map = "notes", delivery = Delivery.ONE_INSTANCE, id = "copy")
		void on(FeedEvent event) {
			if (event.kind() == Kind.EXISTING_ENDED) {
				COPY.values().removeIf((change) -> change.time().isBefore(event.since()));
			}
			ANNOUNCED.add(event.kind());
		}

	}

}
