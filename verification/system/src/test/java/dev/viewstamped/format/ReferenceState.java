package dev.viewstamped.format;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrOperations;
import dev.viewstamped.format.ReferenceApplication.Order;
import dev.viewstamped.format.ReferenceApplication.OrderId;
import dev.viewstamped.format.ReferenceApplication.Shop;
import dev.viewstamped.format.ReferenceApplication.Size;
import dev.viewstamped.internal.feature.event.OutboxOperations.ListEvents;
import dev.viewstamped.internal.feature.event.OutboxOperations.RetryEvent;
import dev.viewstamped.internal.feature.session.LoginCommands.ConsumeOneTimeToken;
import dev.viewstamped.internal.feature.session.LoginCommands.DeleteProviderSessions;
import dev.viewstamped.internal.feature.session.LoginCommands.FindTokens;
import dev.viewstamped.internal.feature.session.LoginCommands.IssueOneTimeToken;
import dev.viewstamped.internal.feature.session.LoginCommands.SaveTokens;
import dev.viewstamped.internal.feature.session.ProviderLogin;
import dev.viewstamped.internal.feature.timer.TimerOperations.ResolveParked;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.session.ReplicatedSession;
import dev.viewstamped.session.ReplicatedSessionRepository;
import dev.viewstamped.test.EmbeddedVrCluster;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.session.FindByIndexNameSessionRepository;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One instance of the {@link ReferenceApplication}, which stores one of each kind of data
 * or uses it. Its clock is set to a fixed time, so that the data never grows old.
 */
final class ReferenceState implements AutoCloseable {

	private static final Instant TIME = Instant.parse("2100-01-01T00:00:00Z");

	private static final UUID ID = new UUID(1, 2);

	private static final List<String> CODES = List.of("early", "late");

	private final EmbeddedVrCluster cluster;

	private final Path directory;

	ReferenceState(Path directory, Map<String, ?> properties) {
		this.directory = directory;
		this.cluster = EmbeddedVrCluster.of(ReferenceApplication.class)
			.size(1)
			.property("vr.group", "reference")
			.property("vr.storage.mode", "durable")
			.property("vr.storage.directory", directory.toString())
			.property("vr.limits.state-size", "8MB")
			.property("vr.application.level", 1)
			.property("vr.cache.enabled", true)
			.property("vr.cache.shared.shared.time-to-live", "1h")
			.property("vr.gateway.store-buckets", true)
			.properties(properties)
			.build();
		this.cluster.start();
	}

	/** Store data before a checkpoint and after it, take a backup, and crash. */
	void write(Path backup) throws IOException, InterruptedException {
		moveClockTo(TIME);
		store("early");
		for (int i = 0; !hasCheckpointFile(); i++) {
			bean(Shop.class).pad(((i % 2 == 0) ? "a" : "b").repeat(10_000));
		}
		bean(Shop.class).pad("");
		store("late");
		call("vr.subscribe", "{\"maps\":[\"orders\"]}");
		assertThat(takeToken()).isTrue();
		vr().execute(new IssueOneTimeToken(ID, "ann", Duration.ofHours(1).toMillis()));
		vr().execute(new SaveTokens("without a session", ID, new byte[] { 1 }));
		this.cluster.takeBackup(0, backup);
		this.cluster.kill(0);
	}

	private void store(String code) throws InterruptedException {
		bean(Shop.class).place(code);
		bean(Shop.class).deposit(code, "ann");
		cache("shared").put(code, "cached");
		cache("local").evict(code);
		assertThat(bean(ReplicatedLocks.class).tryLock(code, Duration.ofSeconds(5), Duration.ofHours(1))).isNotNull();
		ReplicatedSessionRepository sessions = bean(ReplicatedSessionRepository.class);
		ReplicatedSession anonymous = sessions.createSession();
		anonymous.setAttribute("cart", "tea");
		sessions.save(anonymous);
		ReplicatedSession login = sessions.createSession();
		login.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, code);
		login.setAttribute(ProviderLogin.ATTRIBUTE, new ProviderLogin(List.of(ID)));
		login.setAttribute("cart", "tea ".repeat(500));
		sessions.save(login);
		this.cluster.clock().advance(Duration.ZERO);
	}

	private boolean hasCheckpointFile() throws IOException {
		try (Stream<Path> files = Files.list(this.directory.resolve("member-0"))) {
			return files.anyMatch((file) -> file.getFileName().toString().matches("checkpoint-[\\d-]+"));
		}
	}

	/** Use what a restart and a restore both keep. */
	void assertDataWorks() {
		moveClockTo(TIME.plus(Duration.ofMinutes(5)));
		Shop shop = bean(Shop.class);
		assertThat(shop.place("early")).as("a remembered result").isEqualTo(1);
		assertThat(shop.deposit("late", "ann")).as("a remembered result of a partition").isEqualTo(200);
		assertThat(shop.find("late")).contains(new Order("late", "tea"));
		assertThat(shop.ordersOf("tea")).containsExactly(new OrderId("ann", 1, Size.LARGE),
				new OrderId("ann", 2, Size.LARGE));
		assertThat(shop.offers()).isEqualTo(CODES);
		assertThat(CODES).map((code) -> cache("shared").get(code, String.class)).containsOnly("cached");
		assertParkedWorkCanBeRetried(shop);
		this.cluster.clock().advance(Duration.ofHours(2));
		assertThat(shop.offers()).isEmpty();
		assertThat(cache("shared").get("late")).isNull();
		assertThat(shop.done()).containsExactly("charge early", "charge late", "remind early", "remind late");
		assertThat(shop.balance("ann")).isEqualTo(202);
		assertThat(shop.place("new")).isEqualTo(3);
	}

	/** Use the logins, which only a restart keeps. */
	void assertLoginsWork() {
		ReplicatedSessionRepository sessions = bean(ReplicatedSessionRepository.class);
		for (String user : CODES) {
			assertThat(sessions.findByPrincipalName(user).values())
				.map((session) -> session.<String>getAttribute("cart"))
				.containsExactly("tea ".repeat(500));
		}
		vr().execute(new DeleteProviderSessions(List.of(ID)));
		assertThat(sessions.findByPrincipalName("early")).isEmpty();
		assertThat(vr().query(new FindTokens("without a session", ID))).containsExactly(1);
		assertThat(Objects.requireNonNull(vr().execute(new ConsumeOneTimeToken(ID))).user()).isEqualTo("ann");
	}

	void assertLoginsHaveEnded() {
		assertThat(CODES).map(bean(ReplicatedSessionRepository.class)::findByPrincipalName).allMatch(Map::isEmpty);
		assertThat(vr().query(new FindTokens("without a session", ID))).isNull();
		assertThat(vr().execute(new ConsumeOneTimeToken(ID))).isNull();
	}

	private void assertParkedWorkCanBeRetried(Shop shop) {
		assertThat(vr().execute(new ResolveParked("charge", true, null)).count()).isEqualTo(2);
		vr().query(new ListEvents(true, null, false)).items().forEach((it) -> vr().execute(new RetryEvent(it.key())));
		this.cluster.clock().advance(Duration.ZERO);
		assertThat(shop.delivered()).containsOnly("mail early", "mail late", "text early", "text late");
	}

	/** Use what only a restart keeps. */
	void assertLocksAndRateLimitsHold() throws InterruptedException {
		moveClockTo(TIME.plus(Duration.ofMinutes(1)));
		assertThat(takeToken()).isFalse();
		for (String name : CODES) {
			try (HeldLock lock = bean(ReplicatedLocks.class).tryLock(name, Duration.ZERO)) {
				assertThat(lock).isNull();
			}
		}
	}

	/** Take the only token of an hour from a gateway's bucket. */
	private boolean takeToken() {
		return call("vr.gateway.take", """
				{"requests":[{"route":1,"key":"%s","limit":{"rate":1,"capacity":3600,"cost":3600}}]}""".formatted(ID))
			.at("/decisions/0/allowed")
			.asBoolean();
	}

	/** Execute a command of the library whose class is not accessible. */
	private JsonNode call(String name, String json) {
		Class<?> type = Objects.requireNonNull(group().handlers().command(name)).type().messageClass();
		return JsonMapper.shared().valueToTree(vr().execute((Command<?>) JsonMapper.shared().readValue(json, type)));
	}

	private void moveClockTo(Instant time) {
		this.cluster.clock().advance(Duration.between(this.cluster.clock().now(), time));
	}

	private Cache cache(String name) {
		return Objects.requireNonNull(bean(CacheManager.class).getCache(name));
	}

	ReplicaGroup group() {
		return bean(ReplicaGroup.class);
	}

	private VrOperations vr() {
		return bean(VrOperations.class);
	}

	private <T> T bean(Class<T> type) {
		return this.cluster.replica(0).getBean(type);
	}

	@Override
	public void close() {
		this.cluster.close();
	}

}
