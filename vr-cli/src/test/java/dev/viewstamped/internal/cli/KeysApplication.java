package dev.viewstamped.internal.cli;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * An application of two groups that stores each kind of key. Its backup from commit
 * 6f00df72b is the reference file {@code format-1/keys.vrbackup}.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@Import(KeysApplication.Shop.class)
class KeysApplication {

	static final int ACCOUNTS = 40;

	private static final Instant TIME = Instant.parse("2100-01-01T00:00:00Z");

	static final List<Object> KEYS = List.of("é\uD83D\uDE00\n", (byte) -1, (short) 300, 70_000, Long.MIN_VALUE,
			BigInteger.TWO.pow(70).negate(), 0.1f, -2e23, new BigDecimal("19.90"), true, new UUID(1, 2),
			Instant.ofEpochSecond(1, 5), LocalDate.of(2020, 1, 2), LocalDate.of(2020, 1, 2).atTime(3, 4),
			YearMonth.of(2020, 1), Colour.GREY, new Ticket(new Seat("a", 1, null), Colour.RED, new BigDecimal("0.50")));

	static void takeBackup(Path file) {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(KeysApplication.class).size(1).groups(2).build()) {
			cluster.start();
			cluster.awaitBalanced();
			cluster.clock().advance(Duration.between(cluster.clock().now(), TIME));
			Shop shop = cluster.replica(0).getBean(Shop.class);
			shop.fill();
			for (int i = 0; i < ACCOUNTS; i++) {
				shop.open("account" + i);
			}
			cluster.clock().advance(Duration.ofHours(1));
			cluster.takeBackup(0, file);
		}
	}

	enum Colour {

		RED, @JsonProperty("GRAY")
		GREY

	}

	record Seat(String venue, long row, @Nullable Long price) {
	}

	record Ticket(Seat seat, Colour colour, BigDecimal fee) {
	}

	@JsonIgnoreProperties("fax")
	record Order(String customer, BigDecimal total, @Nullable String note) {
	}

	static class Shop {

		private final Map<ReplicatedMap<Object, String>, Object> keys = new HashMap<>();

		private final ReplicatedMap<Long, Order> orders;

		private final ReplicatedMap<String, byte[]> offers;

		private final ReplicatedValue<Long> count;

		private final PartitionedMap<String, Long> accounts;

		private final PartitionedMap<Ticket, String> tickets;

		@SuppressWarnings("unchecked")
		Shop(ReplicatedState state) {
			for (Object key : KEYS) {
				Class<Object> type = (Class<Object>) key.getClass();
				this.keys.put(state.map(type.getSimpleName(), type, String.class), key);
			}
			this.orders = state.map("orders", Long.class, Order.class);
			this.orders.index("customer", String.class, Order::customer);
			this.offers = state.map("offers", String.class, byte[].class);
			this.count = state.value("count", Long.class, 0L);
			this.accounts = state.partitionedMap("accounts", String.class, Long.class);
			this.tickets = state.partitionedMap("tickets", Ticket.class, String.class);
		}

		@ReplicatedCommand("fill")
		@UsesGlobalState
		public void fill() {
			this.keys.forEach((map, key) -> map.put(key, "v"));
			this.orders.put(1L, new Order("ann", new BigDecimal("19.90"), null));
			this.orders.put(2L, new Order("ann", new BigDecimal("1234567890123456.78"), "two\nlines"));
			this.orders.put(3L, new Order("bob", new BigDecimal("5.00"), null));
			this.offers.putUntil("expired", new byte[] { 0 }, TIME.plus(Duration.ofMinutes(30)));
			this.offers.putUntil("valid", new byte[] { 1, 10, -1 }, TIME.plus(Duration.ofDays(1)));
			this.count.set(3L);
		}

		@ReplicatedCommand("open")
		public void open(@PartitionKey String account) {
			this.accounts.put(account, 100L);
			this.tickets.putUntil(new Ticket(new Seat(account, 1, 2L), Colour.GREY, BigDecimal.ONE), "v",
					TIME.plus(Duration.ofDays(1)));
		}

	}

}
