package dev.viewstamped.internal.feature.session;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.feature.session.LoginCommands.FindTokens;
import dev.viewstamped.internal.feature.session.LoginCommands.IssueOneTimeToken;
import dev.viewstamped.internal.feature.session.LoginCommands.SaveTokens;
import dev.viewstamped.internal.feature.session.SessionCommands.DeleteSession;
import dev.viewstamped.internal.feature.session.SessionCommands.FindSession;
import dev.viewstamped.internal.feature.session.SessionCommands.FindSessionsOfUser;
import dev.viewstamped.internal.feature.session.SessionCommands.SaveSession;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.protocol.state.StateArea;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for {@link SessionStore} under the state quota.
 */
class SessionQuotaTests {

	private static final int KB = 1024;

	private static final int QUOTA_BYTES = 2 * KB * KB;

	private final ServiceReplica replica = ServiceReplica
		.of((state) -> List.of(new SessionStore(state, KB * KB), new Data(state)));

	private long opNumber;

	private int created;

	@BeforeEach
	void setQuota() {
		this.replica.quotaBytes = QUOTA_BYTES;
	}

	@Test
	void anonymousSessionsAreEvictedOldestFirst() {
		UUID user = create("ann", 8 * KB);
		List<UUID> visitors = createMany(200, "", 8 * KB);
		List<UUID> left = visitors.stream().filter(this::exists).toList();
		assertThat(left).hasSizeBetween(58, 62).isEqualTo(visitors.subList(200 - left.size(), 200));
		assertThat(exists(user)).isTrue();
		assertThat(usedBytes(ServiceReplica.areaOf("vr.sessions"))).isLessThanOrEqualTo(QUOTA_BYTES / 4 + 9 * KB);
	}

	@Test
	void largeSessionEvictsManySmallOnes() {
		createMany(1500, "", 10);
		assertThat(exists(create("", 200 * KB))).isTrue();
		assertThat(usedBytes(ServiceReplica.areaOf("vr.sessions"))).isBetween(QUOTA_BYTES / 4L - 20 * KB,
				QUOTA_BYTES / 4L);
	}

	@Test
	void newSessionsAreRefusedWhenOnlyLoggedInOnesAreLeft() {
		UUID user = create("ann", KB);
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> createMany(2000, "bob", KB))
			.withMessageContaining("vr.limits.state-shares.sessions");
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> create("", KB));
		run(new SaveSession(user, null, null, 0, null, null, Map.of("token", incompressible(4 * KB)), null, null));
		assertThat(exists(user)).isTrue();
	}

	@Test
	void loginsEvictOnlyAsManyAnonymousSessionsAsTheyNeed() {
		createMany(100, "", 8 * KB);
		createMany(150, "ann", 8 * KB);
		assertThat(usedBytes(ServiceReplica.areaOf("vr.sessions"))).isBetween(QUOTA_BYTES / 4L * 3 - 9 * KB,
				QUOTA_BYTES / 4L * 3);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "ann" })
	@SuppressWarnings("CheckReturnValue") // Fills the share until it is refused
	@Tag("thorough")
	void sessionsLeaveRoomForTheApplicationAndItsTimers(String user) {
		catchThrowable(() -> createMany(5000, user, 10));
		assertThat(usedBytes(ServiceReplica.areaOf("vr.timers"))).isLessThan(KB);
		IntStream.range(0, 100).forEach((key) -> run(new Store(key)));
	}

	@Test
	void loginsLeaveRoomForAnApplicationThatAlreadyHasMoreThanTheRest() {
		IntStream.range(0, 200).forEach((key) -> run(new Store(key)));
		List<UUID> users = createMany(100, "ann", KB);
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> createMany(2000, "ann", KB));
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> users.forEach((user) -> run(
				new SaveSession(user, null, null, 0, null, null, Map.of("more", incompressible(4 * KB)), null, null))));
		IntStream.range(200, 225).forEach((key) -> run(new Store(key)));
	}

	@Test
	void expiredSessionsMakeRoomEvenIfTheirTimerHasNotRun() {
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> createMany(2000, "ann", KB));
		this.replica.clockOffsetNanos += Duration.ofHours(1).toNanos();
		assertThat(createMany(200, "bob", KB)).allMatch(this::exists);
	}

	@Test
	void sessionCostsLittleBeyondItsAttributes() {
		createMany(100, "ann.lee@example.com", 500);
		assertThat(usedBytes(ServiceReplica.areaOf("vr.sessions")) / 100 - 500).isLessThan(450);
	}

	@Test
	void tokensStayWhileTheirUserHasASessionAndGoBeforeALoginIsRefused() {
		this.replica.clockOffsetNanos = Duration.ofSeconds(1).toNanos();
		UUID client = new UUID(0, 1);
		List<String> users = List.of("stays", "leaves", "logs-in");
		users.forEach((user) -> run(new SaveTokens(user, client, incompressible(8 * KB))));
		run(new DeleteSession("",
				Stream.of("stays", "stays", "leaves").map((user) -> create(user, KB)).toList().get(0)));
		run(new DeleteSession(Objects.requireNonNull(this.replica.query(new FindSessionsOfUser("leaves"))).get(0),
				null));
		assertThat(users).allMatch((user) -> this.replica.query(new FindTokens(user, client)) != null);
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> createMany(2000, "bob", KB));
		assertThat(users).filteredOn((user) -> this.replica.query(new FindTokens(user, client)) != null)
			.containsExactly("stays", "logs-in");
		run(new SaveTokens("stays", client, incompressible(200 * KB)));
	}

	@Test
	void oneTimeTokensHaveTheirOwnLimitsAndEvictNoSession() {
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> run(new IssueOneTimeToken(new UUID(0, 0), "a".repeat(255), 1000)));
		createMany(130, "ann", 8 * KB);
		List<UUID> visitors = createMany(1000, "", 10).stream().filter(this::exists).toList();
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(
				() -> IntStream.range(0, 100).forEach((i) -> run(new IssueOneTimeToken(new UUID(0, i), "ann", 60_000))))
			.withMessageContaining("96 one-time tokens");
		assertThat(visitors).allMatch(this::exists);
		this.replica.clockOffsetNanos += Duration.ofMinutes(2).toNanos();
		run(new IssueOneTimeToken(new UUID(1, 0), "ann", 1000));
	}

	@Test
	void refusedSessionEvictsNothing() {
		List<UUID> visitors = createMany(5, "", KB);
		assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> create("", 600 * KB));
		assertThat(visitors).allMatch(this::exists);
	}

	@Test
	void sessionThatLogsInIsNoLongerEvicted() {
		UUID visitor = create("", KB);
		run(new SaveSession(visitor, null, null, 0, null, "ann", Map.of(), null, null));
		createMany(100, "", 8 * KB);
		assertThat(exists(visitor)).isTrue();
	}

	@Test
	void usersCanLogInWhenTheApplicationHasFilledTheQuota() {
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> IntStream.range(0, 1000).forEach((key) -> run(new Store(key))));
		List<UUID> visitors = createMany(100, "", 8 * KB);
		assertThat(exists(create("ann", 8 * KB))).isTrue();
		assertThat(exists(visitors.get(99))).isTrue();
	}

	@Test
	void visitorsDoNotUseUpTheReserveForRemovals() {
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> IntStream.range(0, 1000).forEach((key) -> run(new Store(key))));
		createMany(1000, "", 10);
		run(new Archive(0));
	}

	@Test
	void stateAboveQuotaEvictsOnlyEnoughForNewSession() {
		List<UUID> visitors = createMany(40, "", 8 * KB);
		this.replica.quotaBytes = QUOTA_BYTES / 10;
		run(new SaveSession(visitors.get(0), null, null, 0, null, null, Map.of(), null, null));
		assertThat(visitors).allMatch(this::exists);
		create("ann", 4 * KB);
		assertThat(visitors).filteredOn(this::exists).isEqualTo(visitors.subList(1, 40));
	}

	private List<UUID> createMany(int count, String user, int bytes) {
		return Stream.generate(() -> create(user, bytes)).limit(count).toList();
	}

	private UUID create(String user, int bytes) {
		UUID key = UUID.nameUUIDFromBytes(Integer.toString(++this.created).getBytes(StandardCharsets.UTF_8));
		run(new SaveSession(key, Instant.ofEpochMilli(this.created), key.toString(), 0, 1_800_000L, user,
				Map.of("cart", incompressible(bytes)), null, null));
		return key;
	}

	private static byte[] incompressible(int bytes) {
		byte[] plain = new byte[bytes];
		new Random(bytes).nextBytes(plain);
		return PackedAttribute.pack(plain);
	}

	private boolean exists(UUID key) {
		return this.replica.query(new FindSession(key.toString())) != null;
	}

	private long usedBytes(StateArea area) {
		return this.replica.service().quota(QUOTA_BYTES).used().bytes(area);
	}

	private void run(Command<?> command) {
		this.replica.run(++this.opNumber, command);
	}

	record Archive(int key) implements Command<Void> {

	}

	record Store(int key) implements Command<Void> {

	}

	static class Data {

		private final ReplicatedMap<Integer, String> values;

		Data(ReplicatedState state) {
			this.values = state.map("values", Integer.class, String.class);
		}

		@ReplicatedCommand
		void archive(Archive command) {
			this.values.remove(command.key());
			this.values.put(-1 - command.key(), "x".repeat(5 * KB));
		}

		@ReplicatedCommand
		void store(Store command) {
			this.values.put(command.key(), "x".repeat(4 * KB));
		}

	}

}
