package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandFailedException;
import dev.viewstamped.EventContext;
import dev.viewstamped.EventsMissed;
import dev.viewstamped.MapChange;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for event listeners on replicas and in a client-only application while members
 * crash.
 */
@Tag("slow")
@Timeout(180)
@Tag("thorough")
class ReplicatedEventsTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	@Test
	void everyInstanceIsNotifiedInOrderAndOneInstanceDelivers() {
		Mailer.mails.clear();
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(ShopApplication.class)
			.property("vr.transport.trusted-network", true)
			.property("vr.group", "shop")
			.property("vr.checkpoint.interval", 10)
			.property("vr.log.max-entries", 0)
			.property("vr.timing.request-timeout", "30s")
			.timeout(TIMEOUT)
			.build()) {
			cluster.start();
			takeThirty(cluster, 0);
			for (int member = 0; member < cluster.size(); member++) {
				Journal journal = journal(cluster, member);
				await(() -> assertThat(journal.lines).isEqualTo(lines(0, 30)));
			}
			await(() -> assertThat(Mailer.mails.values()).containsExactlyInAnyOrderElementsOf(items(30)));
			try (ConfigurableApplicationContext client = client(cluster)) {
				Journal remote = client.getBean(Journal.class);
				await(() -> assertThat(remote.lines).containsExactly("missed"));
				int killed = cluster.primary();
				cluster.kill(killed);
				takeThirty(cluster, 30);
				await(() -> assertThat(Mailer.mails.values()).containsExactlyInAnyOrderElementsOf(items(60)));
				await(() -> assertThat(journal(cluster, cluster.primary()).lines).isEqualTo(lines(0, 60)));
				await(() -> assertThat(remote.lines.subList(1, remote.lines.size())).isEqualTo(lines(30, 60)));
				awaitLogTruncation(cluster);
				cluster.restart(killed);
				await(() -> assertThat(journal(cluster, killed).lines).startsWith("missed"));
				takeThirty(cluster, 60);
				String[] latest = lines(60, 90).toArray(String[]::new);
				await(() -> assertThat(journal(cluster, killed).lines).endsWith(latest));
				await(() -> assertThat(remote.lines).endsWith(latest));
			}
		}
	}

	/**
	 * Execute commands until the log is truncated, so that a restarted replica has to
	 * recover from a checkpoint.
	 */
	private static void awaitLogTruncation(EmbeddedVrCluster cluster) {
		int primary = cluster.primary();
		await(() -> {
			cluster.replica(primary).getBean(VrOperations.class).execute(new Take("item-0", 0));
			ReplicaReport report = Objects
				.requireNonNull(cluster.replica(primary).getBean(VrNode.class).report().replica());
			assertThat(report.statistics().firstOpNumber()).isGreaterThan(1);
		});
	}

	private static Journal journal(EmbeddedVrCluster cluster, int member) {
		return cluster.replica(member).getBean(Journal.class);
	}

	private static ConfigurableApplicationContext client(EmbeddedVrCluster cluster) {
		List<String> members = IntStream.range(0, cluster.size())
			.mapToObj((member) -> cluster.baseUrl(member).replace("http://", ""))
			.toList();
		return new SpringApplicationBuilder(ClientApplication.class).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.properties(Map.of("vr.mode", "client", "vr.group", "shop", "vr.members", String.join(",", members)))
			.run();
	}

	private static void takeThirty(EmbeddedVrCluster cluster, int first) {
		VrOperations operations = cluster.replica((cluster.primary() + 1) % cluster.size()).getBean(VrOperations.class);
		for (int i = first; i < first + 30; i++) {
			operations.execute(new Take("item-" + i, i));
		}
		assertThatExceptionOfType(CommandFailedException.class)
			.isThrownBy(() -> operations.execute(new Take("nothing", -1)));
	}

	private static List<String> items(int count) {
		return IntStream.range(0, count).mapToObj((i) -> "item-" + i).toList();
	}

	private static List<String> lines(int from, int to) {
		List<String> lines = new ArrayList<>();
		for (int i = from; i < to; i++) {
			lines.add("item-" + i + ": null -> " + i);
			lines.add("taken item-" + i);
		}
		return lines;
	}

	private static void await(ThrowingRunnable assertion) {
		Awaitility.await().atMost(TIMEOUT).untilAsserted(assertion);
	}

	record Take(String item, int count) implements Command<Void> {

	}

	interface StockEvent {

		String item();

	}

	record Taken(String item) implements StockEvent {

	}

	static class Shop {

		private final ReplicatedMap<String, Integer> stock;

		Shop(ReplicatedState state) {
			this.stock = state.map("stock", String.class, Integer.class);
		}

		@ReplicatedCommand
		void take(Take command, CommandContext context) {
			this.stock.put(command.item(), command.count());
			context.publish(new Taken(command.item()));
			if (command.count() < 0) {
				throw new IllegalStateException("Nothing to take");
			}
		}

	}

	static class Journal {

		final List<String> lines = new CopyOnWriteArrayList<>();

		@ReplicatedEventListener(map = "stock", delivery = Delivery.EVERY_INSTANCE)
		void changed(MapChange<String, Integer> change) {
			this.lines.add(change.key() + ": " + change.before() + " -> " + change.after());
		}

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void taken(StockEvent event) {
			this.lines.add("taken " + event.item());
		}

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void missed(EventsMissed event) {
			this.lines.add("missed");
		}

	}

	static class Mailer {

		static final Map<UUID, String> mails = new ConcurrentHashMap<>();

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Mailer.send")
		void send(Taken event, EventContext context) {
			mails.put(context.id(), event.item());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Shop.class, Journal.class, Mailer.class })
	static class ShopApplication {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Journal.class)
	static class ClientApplication {

	}

}
