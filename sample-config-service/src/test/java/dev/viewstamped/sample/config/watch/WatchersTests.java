package dev.viewstamped.sample.config.watch;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.Query;
import dev.viewstamped.QueryResult;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReadToken;
import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.config.store.AuditRecord;
import dev.viewstamped.sample.config.store.ChangeLog.ChangePage;
import dev.viewstamped.sample.config.store.ChangeLog.FindChanges;
import dev.viewstamped.sample.config.store.KeyChange;
import dev.viewstamped.sample.config.store.Scope;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.mock.web.MockAsyncContext;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link Watchers}, with a simulated group and clock.
 */
class WatchersTests {

	private static final UUID GROUP = UUID.randomUUID();

	private static final Selection ALL = new Selection(Scope.ALL, Set.of(), Scope.ALL);

	private static final int PAGE_SIZE = 2;

	private final WatchProperties properties = new WatchProperties(20, Duration.ofMinutes(5), Duration.ofSeconds(10));

	private final VrOperations vr = mock();

	private final GroupMonitor group = mock();

	private final MeterRegistry meters = new SimpleMeterRegistry();

	private final AtomicLong nanos = new AtomicLong();

	private final Watchers watchers = new Watchers(this.vr, this.group, this.properties, this.meters, this.nanos::get);

	private final List<AuditRecord> log = new ArrayList<>();

	private boolean available = true;

	private boolean clientMode;

	/** The number of records that the local replica has yet to apply. */
	private int lag;

	private long missingThrough;

	private long skippedByRestore;

	private int queries;

	@BeforeEach
	void setUp() {
		given(this.group.status()).willAnswer((call) -> new GroupStatus("config", this.available, null, this.clientMode
				? null : new GroupStatus.Replica(GROUP, 0, GroupStatus.Role.BACKUP, 0, null, 0, List.of(), true)));
		given(this.vr.queryForResult(any(), any()))
			.willAnswer((call) -> answer(call.getArgument(0), call.getArgument(1)));
		this.watchers.open();
	}

	@Test
	void oneQueryServesAllWatchers() {
		List<Client> clients = Stream.generate(() -> watch(ALL, 0)).limit(20).toList();
		settle();
		this.queries = 0;
		change("shop");
		settle();
		assertThat(this.queries).isOne();
		assertThat(clients).allSatisfy((client) -> assertThat(client.events()).containsExactly("ready 0", "change 1"));
	}

	@Test
	void replicaThatIsBehindTheWatcherWaits() {
		change("shop", "shop", "shop");
		this.lag = 2;
		Client client = watch(ALL, 2);
		settle();
		assertThat(client.events()).containsExactly("ready 2");
		this.lag = 0;
		settle();
		assertThat(client.events()).containsExactly("ready 2", "change 3");
	}

	@Test
	void instanceWithoutReplicaReadsTheLatestChanges() {
		this.clientMode = true;
		Client client = watch(ALL, 0);
		change("shop");
		this.lag = 1;
		settle();
		assertThat(client.events()).containsExactly("ready 0", "change 1");
	}

	@Test
	void watchersThatAreBehindTakeTurns() {
		change("a", "a", "a", "a", "a", "a", "a");
		Client far = watch(ALL, 0);
		Client near = watch(ALL, 6);
		this.watchers.advance();
		this.watchers.advance();
		assertThat(near.events()).containsExactly("ready 6", "change 7");
		assertThat(far.events()).containsExactly("ready 0", "change 1", "change 2");
		settle();
		assertThat(far.events()).hasSize(8).endsWith("change 7");
	}

	@Test
	void recordsThatAnotherApplicationHasLostResetNoWatcher() {
		change("bank", "shop", "bank");
		this.missingThrough = 2;
		Client client = watch(new Selection(Scope.of(Set.of("bank")), Set.of(), Scope.ALL), 0);
		settle();
		assertThat(client.events()).containsExactly("ready 0", "change 1", "change 3");
	}

	@Test
	void stalledWatcherIsSentNothingAndIsResetWhenTheLogHasMovedOn() {
		Client client = watch(ALL, 0);
		client.idle = false;
		change("shop", "shop", "shop");
		pass(this.properties.heartbeatInterval());
		assertThat(client.text.toString()).doesNotContain("change", "heartbeat");
		this.missingThrough = 1;
		client.idle = true;
		Client justInTime = watch(ALL, 1);
		settle();
		assertThat(client.events()).containsExactly("ready 0", "reset 3");
		assertThat(justInTime.events()).containsExactly("ready 1", "change 2", "change 3");
		assertThat(this.meters.get("config.watch.resets").tag("reason", "changes-missing").counter().count()).isOne();
	}

	@Test
	void plainRevisionThatRestoreHasSkippedIsReset() {
		change("shop", "shop");
		this.skippedByRestore = 2_000_000_000;
		change("shop");
		Client inBackup = watch(ALL, 2);
		Client afterBackup = watch(ALL, 3);
		settle();
		assertThat(inBackup.events()).containsExactly("ready 2", "change 2000000003");
		assertThat(afterBackup.events()).containsExactly("reset 2000000003");
		assertThat(afterBackup.text).contains("other-group");
	}

	@Test
	void heartbeatAdvancesQuietWatcher() {
		Client client = watch(new Selection(Scope.of(List.of("shop")), Set.of(), Scope.ALL), 0);
		change("other", "other", "other");
		settle();
		pass(this.properties.heartbeatInterval());
		assertThat(client.events()).containsExactly("ready 0");
		assertThat(client.text).endsWith("id: " + GROUP + ":3\n\n");
	}

	@Test
	void authorOfSharedEntryIsShownOnlyToItsReaders() {
		Client client = watch(new Selection(Scope.of(List.of("application")), Set.of(), Scope.of(List.of("shop"))), 0);
		Client reader = watch(ALL, 0);
		change("application");
		settle();
		assertThat(client.text).contains("event: change").doesNotContain("alice", "because");
		assertThat(reader.text).contains("alice", "because");
	}

	@Test
	void streamEndsAfterItsDuration() {
		Client client = watch(ALL, 0);
		pass(this.properties.maxDuration().minusNanos(1));
		assertThat(client.ended).isFalse();
		pass(Duration.ofNanos(1));
		assertThat(client.ended).isTrue();
		assertThat(this.meters.get("config.watch.streams").gauge().value()).isZero();
	}

	@Test
	void streamOutlastsFailoverButNotLossOfQuorum() {
		Client client = watch(ALL, 0);
		this.available = false;
		pass(Watchers.UNAVAILABILITY_TIMEOUT.minusNanos(1));
		assertThat(client.ended).isFalse();
		pass(Duration.ofNanos(1));
		assertThat(client.ended).isTrue();
		assertThat(watch(ALL, 0).ended).isTrue();
	}

	@Test
	void streamsAreLimited() {
		assertThat(Stream.generate(() -> watch(ALL, 0)).limit(20)).noneMatch((client) -> client.ended);
		Client refused = watch(ALL, 0);
		assertThat(refused.ended).isTrue();
		assertThat(refused.text).contains("config.watch.max-streams");
		assertThat(this.meters.get("config.watch.refusals").tag("reason", "full").counter().count()).isOne();
	}

	@Test
	void closeEndsStreamsAndRefusesNewOnes() {
		Client client = watch(ALL, 0);
		this.watchers.close();
		assertThat(client.ended).isTrue();
		assertThat(watch(ALL, 0).ended).isTrue();
	}

	private Client watch(Selection selection, long after) {
		Client client = assertDoesNotThrow(Client::new);
		this.watchers.add(() -> client, selection, (latest) -> latest.at(after));
		return client;
	}

	private void change(String... applications) {
		for (String application : applications) {
			this.log.add(new AuditRecord(this.skippedByRestore + this.log.size() + 1, Instant.EPOCH, "alice", "put",
					null, "because", List.of(new KeyChange(application, "prod", "a", KeyChange.Type.CREATED, 0))));
		}
	}

	private void pass(Duration duration) {
		this.nanos.addAndGet(duration.toNanos());
		settle();
	}

	private void settle() {
		for (int rounds = 0; this.watchers.advance(); rounds++) {
			assertThat(rounds).isLessThan(100);
		}
	}

	private QueryResult<?> answer(Query<?> query, ReadOptions options) {
		this.queries++;
		long applied = this.skippedByRestore + this.log.size() - (options.equals(ReadOptions.stale()) ? this.lag : 0);
		long after = (query instanceof FindChanges find) ? find.after() : 0;
		List<AuditRecord> later = this.log.stream()
			.filter((record) -> record.revision() > after && record.revision() <= applied)
			.filter((record) -> record.revision() > this.missingThrough
					|| !record.changes().get(0).application().equals("shop"))
			.toList();
		return new QueryResult<>(
				new ChangePage(later.stream().limit(PAGE_SIZE).toList(), later.size() > PAGE_SIZE,
						(this.missingThrough > after) ? Map.of("shop", this.missingThrough) : Map.of()),
				applied, new ReadToken(GROUP, 0, applied).encode());
	}

	private static final class Client extends EventStream {

		private static final Pattern EVENT = Pattern.compile("event: (\\w+)\nid: .*:(\\d+)\n");

		private final StringBuilder text = new StringBuilder();

		private boolean idle = true;

		private boolean ended;

		Client() throws IOException {
			super(new MockAsyncContext(new MockHttpServletRequest(), new MockHttpServletResponse()), () -> {
			}, () -> {
			});
		}

		List<String> events() {
			return EVENT.matcher(this.text).results().map((event) -> event.group(1) + " " + event.group(2)).toList();
		}

		@Override
		void send(List<byte[]> events) {
			events.forEach((event) -> this.text.append(new String(event, StandardCharsets.UTF_8)));
		}

		@Override
		void end() {
			this.ended = true;
		}

		@Override
		boolean isIdle() {
			return this.idle && !this.ended;
		}

		@Override
		boolean isClosed() {
			return this.ended;
		}

	}

}
