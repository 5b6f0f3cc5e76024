package dev.viewstamped.embedded;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.Query;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.info.BuildProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a rolling upgrade to a release with a different model. The release adds one
 * command and removes another, adds a property to a command and to a stored value, adds
 * an enum constant, and changes what a handler computes. Callers on upgraded replicas use
 * the new features immediately, and every replica crashes during the upgrade.
 */
@Tag("slow")
@Timeout(180)
@Tag("thorough")
class ChangedApplicationTests {

	private static final int CHECKPOINT_INTERVAL = 20;

	/** The pause between writes, which leaves CPU time for replicas that are starting. */
	private static final long PAUSE_NANOS = 5_000_000;

	/** Whether newly started replicas run the new release. */
	private static volatile boolean upgraded;

	/** The results returned to callers on replicas of the new release. */
	private final Map<String, String> shipped = new ConcurrentHashMap<>();

	/** The results returned to callers on replicas of the old release. */
	private final Map<String, String> paid = new ConcurrentHashMap<>();

	private final List<Integer> oldReplicas = new ArrayList<>();

	private final List<Integer> newReplicas = new ArrayList<>();

	private volatile boolean done;

	@Test
	void rollingUpgradeLosesNoWrites() {
		upgraded = false;
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(ShopApplication.class)
			.property("vr.checkpoint.interval", CHECKPOINT_INTERVAL)
			.timeout(Duration.ofSeconds(60))
			.build()) {
			cluster.start();
			IntStream.range(0, cluster.size()).forEach(this.oldReplicas::add);
			List<CompletableFuture<Void>> writers = List.of(
					CompletableFuture.runAsync(() -> write(cluster, this.oldReplicas, this::pay)),
					CompletableFuture.runAsync(() -> write(cluster, this.newReplicas, this::ship)));
			upgraded = true;
			for (int memberId = 0; memberId < cluster.size(); memberId++) {
				replace(cluster, memberId, this.oldReplicas);
				int before = this.shipped.size();
				while (this.shipped.size() < before + 2) {
					assertThat(writers).noneMatch(CompletableFuture::isDone);
					LockSupport.parkNanos(PAUSE_NANOS);
				}
				replace(cluster, memberId, this.newReplicas);
			}
			this.done = true;
			writers.forEach(CompletableFuture::join);
			assertThat(this.paid).isNotEmpty();
			for (int memberId = 0; memberId < cluster.size(); memberId++) {
				assertThat(operations(cluster, memberId).query(new NewShop.FindAll(), ReadOptions.linearizable()))
					.containsAllEntriesOf(this.shipped)
					.containsAllEntriesOf(this.paid);
			}
			Awaitility.await("equal copies").until(() -> digests(cluster).size() == 1);
		}
	}

	/**
	 * Kill a replica and restart it with the current release.
	 * @param callers the list through which callers have reached the replica so far
	 */
	private void replace(EmbeddedVrCluster cluster, int memberId, List<Integer> callers) {
		synchronized (callers) {
			callers.remove((Integer) memberId);
		}
		cluster.kill(memberId);
		cluster.restart(memberId);
		cluster.awaitReady();
		synchronized (this.newReplicas) {
			this.newReplicas.add(memberId);
		}
	}

	/**
	 * Keep writing through the given replicas in turn until the test is done. The list
	 * may be empty at times.
	 */
	private void write(EmbeddedVrCluster cluster, List<Integer> memberIds, Writer writer) {
		for (int i = 0; !this.done; i++) {
			Integer memberId;
			synchronized (memberIds) {
				memberId = memberIds.isEmpty() ? null : memberIds.get(i % memberIds.size());
			}
			if (memberId != null) {
				try {
					writer.write(operations(cluster, memberId), i);
				}
				catch (ReplicaUnavailableException | CommandOutcomeUnknownException ex) {
					// This replica is being restarted, and the write was not acknowledged
				}
				catch (CommandRejectedException ex) {
					assertThat(ex.isRetryable()).as(ex.toString()).isTrue();
				}
			}
			LockSupport.parkNanos(PAUSE_NANOS);
		}
	}

	private void pay(VrOperations operations, int number) {
		String id = "old-" + number;
		operations.execute(new OldShop.Order(id, number));
		this.paid.put(id, operations.execute(new OldShop.Pay(id)));
		try {
			operations.execute(new OldShop.Order("regretted", number));
			operations.execute(new OldShop.Cancel("regretted"));
		}
		catch (CommandRejectedException ex) {
			// The new release has removed this command
			assertThat(ex.getReason()).isEqualTo(CommandRejectedException.Reason.UNKNOWN_COMMAND);
		}
	}

	private void ship(VrOperations operations, int number) {
		String id = "new-" + number;
		operations.execute(new NewShop.Order(id, number, "a gift"));
		operations.execute(new NewShop.Pay(id));
		String result = operations.execute(new NewShop.Ship(id));
		assertThat(result).endsWith("a gift, SHIPPED");
		this.shipped.put(id, result);
	}

	private static Set<Digest> digests(EmbeddedVrCluster cluster) {
		return IntStream.range(0, cluster.size())
			.mapToObj((memberId) -> Objects
				.requireNonNull(cluster.replica(memberId).getBean(VrNode.class).report().replica()))
			.map((replica) -> Objects.requireNonNull(replica.statistics().checkpoints().digest()))
			.collect(Collectors.toSet());
	}

	private static VrOperations operations(EmbeddedVrCluster cluster, int memberId) {
		return cluster.replica(memberId).getBean(VrOperations.class);
	}

	@FunctionalInterface
	private interface Writer {

		void write(VrOperations operations, int number);

	}

	/**
	 * The old release of the shop.
	 */
	static class OldShop {

		private final ReplicatedMap<String, Purchase> purchases;

		OldShop(ReplicatedState state) {
			this.purchases = state.map("purchases", String.class, Purchase.class);
		}

		@ReplicatedCommand
		void order(Order command) {
			this.purchases.put(command.id(), new Purchase(command.quantity(), command.quantity(), State.ORDERED));
		}

		@ReplicatedCommand
		String pay(Pay command) {
			Purchase purchase = Objects.requireNonNull(this.purchases.get(command.id()));
			this.purchases.put(command.id(), new Purchase(purchase.quantity(), purchase.price(), State.PAID));
			return "%d for %d, null, PAID".formatted(purchase.quantity(), purchase.price());
		}

		@ReplicatedCommand
		void cancel(Cancel command) {
			this.purchases.remove(command.id());
		}

		record Order(String id, int quantity) implements Command<Void> {

		}

		record Pay(String id) implements Command<String> {

		}

		record Cancel(String id) implements Command<Void> {

		}

		record Purchase(int quantity, int price, State state) {

		}

		enum State {

			ORDERED, PAID

		}

	}

	/**
	 * The new release of the shop, which adds shipping and notes, changes prices and
	 * removes cancellation.
	 */
	static class NewShop {

		private final ReplicatedMap<String, Purchase> purchases;

		NewShop(ReplicatedState state) {
			this.purchases = state.map("purchases", String.class, Purchase.class);
		}

		@ReplicatedCommand
		void order(Order command) {
			this.purchases.put(command.id(),
					new Purchase(command.quantity(), 2 * command.quantity(), State.ORDERED, command.note()));
		}

		@ReplicatedCommand
		String pay(Pay command) {
			return advance(command.id(), State.PAID);
		}

		@ReplicatedCommand
		String ship(Ship command) {
			return advance(command.id(), State.SHIPPED);
		}

		private String advance(String id, State state) {
			Purchase purchase = Objects.requireNonNull(this.purchases.get(id));
			Purchase advanced = new Purchase(purchase.quantity(), purchase.price(), state, purchase.note());
			this.purchases.put(id, advanced);
			return advanced.describe();
		}

		@ReplicatedQuery
		Map<String, String> findAll(FindAll query) {
			return this.purchases.entries()
				.collect(Collectors.toMap(Map.Entry::getKey, (entry) -> entry.getValue().describe()));
		}

		record Order(String id, int quantity, String note) implements Command<Void> {

		}

		record Pay(String id) implements Command<String> {

		}

		record Ship(String id) implements Command<String> {

		}

		record FindAll() implements Query<Map<String, String>> {

		}

		record Purchase(int quantity, int price, State state, @Nullable String note) {

			String describe() {
				return "%d for %d, %s, %s".formatted(this.quantity, this.price, this.note, this.state);
			}

		}

		enum State {

			ORDERED, PAID, SHIPPED

		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class ShopApplication {

		@Bean
		Object shop(ReplicatedState state) {
			return upgraded ? new NewShop(state) : new OldShop(state);
		}

		@Bean
		BuildProperties buildProperties() {
			Properties properties = new Properties();
			properties.setProperty("version", upgraded ? "2.0" : "1.0");
			return new BuildProperties(properties);
		}

	}

}
