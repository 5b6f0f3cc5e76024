package dev.viewstamped.format;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/**
 * The application whose state is in the reference files. It must not change, because it
 * stands for those of the users.
 */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableCaching
@Import(ReferenceApplication.Shop.class)
class ReferenceApplication {

	enum Size {

		SMALL, LARGE

	}

	record OrderId(String customer, long number, Size size) {
	}

	record Order(String code, String product) {
	}

	record Placed(String code) {
	}

	record Remind(String code) implements Command<Void> {
	}

	record Charge(String code) implements Command<Void> {
	}

	record AddInterest(@PartitionKey String account) implements Command<Void> {
	}

	static class Shop {

		private final ReplicatedMap<OrderId, Order> orders;

		private final ReplicatedIndex<String, OrderId, Order> byCode;

		private final ReplicatedIndex<String, OrderId, Order> byProduct;

		private final ReplicatedMap<String, String> offers;

		private final ReplicatedMap<String, Boolean> done;

		private final ReplicatedValue<Long> count;

		private final ReplicatedValue<String> padding;

		private final PartitionedMap<String, Long> accounts;

		private final CommandContext context;

		private final transient List<String> delivered = new CopyOnWriteArrayList<>();

		/** Makes events and timers fail, so that they stay in the state. */
		private final boolean broken;

		Shop(ReplicatedState state, CommandContext context, @Value("${broken}") boolean broken) {
			this.orders = state.map("orders", OrderId.class, Order.class).migrate("first", 1, (id, order) -> order);
			this.byCode = this.orders.uniqueIndex("code", String.class, Order::code);
			this.byProduct = this.orders.index("product", String.class, Order::product);
			this.offers = state.map("offers", String.class, String.class);
			this.done = state.map("done", String.class, Boolean.class);
			this.count = state.value("count", Long.class, 0L);
			this.padding = state.value("padding", String.class, "");
			this.accounts = state.partitionedMap("accounts", String.class, Long.class);
			this.context = context;
			this.broken = broken;
		}

		@ReplicatedCommand("place")
		public long place(@IdempotencyKey String code) {
			this.count.set(this.count.get() + 1);
			this.orders.put(new OrderId("ann", this.count.get(), Size.LARGE), new Order(code, "tea"));
			this.offers.put(code, "half price", Duration.ofHours(1));
			this.context.schedule(this.context.time().plus(Duration.ofHours(2)), new Remind(code));
			this.context.schedule(this.context.time(), new Charge(code));
			this.context.publish(new Placed(code));
			return this.count.get();
		}

		@ReplicatedCommand("deposit")
		public long deposit(@IdempotencyKey String key, @PartitionKey String account) {
			this.accounts.compute(account, (name, balance) -> (balance != null) ? balance + 100 : 100);
			this.context.schedule(this.context.time().plus(Duration.ofHours(2)), new AddInterest(account));
			return balance(account);
		}

		@ReplicatedCommand("add-interest")
		void addInterest(AddInterest command) {
			this.accounts.put(command.account(), balance(command.account()) + 1);
		}

		@ReplicatedCommand("remind")
		void remind(Remind command) {
			this.done.put("remind " + command.code(), true);
		}

		@ReplicatedCommand("charge")
		void charge(Charge command) {
			failIfBroken();
			this.done.put("charge " + command.code(), true);
		}

		@ReplicatedCommand("pad")
		public void pad(String text) {
			this.padding.set(text);
		}

		@ReplicatedQuery("find")
		public Optional<Order> find(String code) {
			return Optional.ofNullable(this.byCode.get(code));
		}

		@ReplicatedQuery("orders-of")
		public List<OrderId> ordersOf(String product) {
			return this.byProduct.equalTo(product).keys().toList();
		}

		@ReplicatedQuery("offers")
		public List<String> offers() {
			return this.offers.keys().toList();
		}

		@ReplicatedQuery("done")
		public List<String> done() {
			return this.done.keys().toList();
		}

		@ReplicatedQuery("balance")
		public long balance(@PartitionKey String account) {
			return this.accounts.getOrDefault(account, 0L);
		}

		@ReplicatedEventListener(id = "mail", delivery = Delivery.ONE_INSTANCE)
		void mail(Placed event) {
			failIfBroken();
			this.delivered.add("mail " + event.code());
		}

		@ReplicatedEventListener(id = "text", delivery = Delivery.ONE_INSTANCE, maxAttempts = 1)
		void text(Placed event) {
			failIfBroken();
			this.delivered.add("text " + event.code());
		}

		List<String> delivered() {
			return this.delivered;
		}

		private void failIfBroken() {
			if (this.broken) {
				throw new IllegalStateException("A service is down");
			}
		}

	}

}
