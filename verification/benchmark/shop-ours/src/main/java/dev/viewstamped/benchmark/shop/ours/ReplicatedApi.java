package dev.viewstamped.benchmark.shop.ours;

import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.MapChange;
import dev.viewstamped.Query;
import dev.viewstamped.ReadOptions;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.benchmark.shop.Api;
import dev.viewstamped.benchmark.shop.Api.Item;
import dev.viewstamped.benchmark.shop.ApiJobs;
import dev.viewstamped.benchmark.shop.Locks;
import dev.viewstamped.benchmark.shop.RateLimit;
import dev.viewstamped.benchmark.shop.Shop;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.session.SessionRepository;
import org.springframework.util.function.SingletonSupplier;

/**
 * The {@link Api} on this library. Its instance joins the {@link ReplicatedShop}.
 */
@Import({ ReplicatedApi.Store.class, ReplicatedApi.Listeners.class })
public class ReplicatedApi {

	@Bean
	ApiJobs apiJobs(Store store, VrOperations vr, SessionRepository<?> sessions, Locks locks, RateLimit rateLimit,
			CacheManager caches) {
		Api api = new Calls(store, vr, sessions, locks, rateLimit, caches,
				SingletonSupplier.of(() -> vr.queryForResult(new Size(), ReadOptions.linearizable()).token()),
				new SampleClient());
		return new ApiJobs() {

			@Override
			protected Api connect(String system) {
				for (int id = vr.query(new Size()); id < Api.ITEMS; id += 1000) {
					store.fill(id, id + 1000);
				}
				return api;
			}

		};
	}

	record Put(String key, String text) implements Command<Void> {
	}

	record Size() implements Query<Integer> {
	}

	record Expire() implements Command<Void> {
	}

	record Enqueued(String id) {
	}

	record EnqueuedFor(String customer, String id) {
	}

	static class Store {

		private final ReplicatedMap<String, String> followed;

		private final ReplicatedMap<String, String> texts;

		private final ReplicatedMap<String, String> news;

		private final ReplicatedMap<Integer, Item> items;

		private final ReplicatedIndex<Integer, Integer, Item> groups;

		private final CommandContext context;

		Store(ReplicatedState state, CommandContext context) {
			this.texts = state.map("texts", String.class, String.class);
			this.news = state.map("news", String.class, String.class);
			this.followed = state.map("followed", String.class, String.class);
			this.items = state.map("items", Integer.class, Item.class);
			this.groups = this.items.index("group", Integer.class, Item::group);
			this.context = context;
		}

		ReplicatedMap<Integer, Item> items() {
			return this.items;
		}

		ReplicatedIndex<Integer, Integer, Item> groups() {
			return this.groups;
		}

		@ReplicatedCommand("api.fill")
		void fill(int fromId, int toId) {
			IntStream.range(fromId, toId).forEach((id) -> this.items.put(id, Item.of(id)));
		}

		@ReplicatedQuery
		int size(Size query) {
			return (int) this.items.size();
		}

		@ReplicatedQuery("api.get")
		Item get(int id) {
			return this.items.get(id);
		}

		@ReplicatedCommand("api.put")
		void put(String key, String text) {
			this.texts.put(key, text);
		}

		@ReplicatedCommand
		void put(Put command) {
			this.texts.put(command.key(), command.text());
		}

		@ReplicatedCommand("api.put-once")
		void putOnce(@IdempotencyKey String id, String key, String text) {
			this.texts.put(key, text);
		}

		@ReplicatedCommand("api.schedule")
		void schedule() {
			this.context.schedule(this.context.time(), new Expire());
		}

		@ReplicatedCommand
		void expire(Expire timer) {
			this.texts.remove("expired");
		}

		@ReplicatedCommand("api.announce")
		void announce(String key, String id) {
			this.news.put(key, id);
		}

		@ReplicatedCommand("api.enqueue")
		void enqueue(String id) {
			this.context.publish(new Enqueued(id));
		}

		@ReplicatedCommand("api.enqueue-all")
		void enqueueAll(boolean keyed, int count, String lastId) {
			IntStream.rangeClosed(1, count)
				.mapToObj((i) -> (i < count) ? "" : lastId)
				.forEach((id) -> this.context.publish(keyed ? new EnqueuedFor("ann", id) : new Enqueued(id)));
		}

		@ReplicatedCommand("api.put-followed")
		void putFollowed(String key, String text) {
			this.followed.put(key, text);
		}

	}

	static class Listeners {

		private final ApiJobs jobs;

		Listeners(ApiJobs jobs) {
			this.jobs = jobs;
		}

		@ReplicatedEventListener(map = "news", delivery = Delivery.EVERY_INSTANCE)
		void on(MapChange<String, String> change) {
			this.jobs.heard(change.after());
		}

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Listeners.deliver")
		void deliver(Enqueued event) {
			this.jobs.heard(event.id());
		}

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "keyed", orderingKey = "customer",
				concurrency = 8)
		void deliver(EnqueuedFor event) {
			this.jobs.heard(event.id());
		}

		@ReplicatedEventListener(map = "followed", delivery = Delivery.ONE_INSTANCE, id = "feed")
		void follow(List<MapChange<String, String>> changes) {
			changes.forEach((change) -> this.jobs.heard(change.after()));
		}

	}

	private record Calls(Store store, VrOperations vr, SessionRepository<?> sessions, Locks locks, RateLimit rateLimit,
			CacheManager caches, Supplier<String> token, SampleClient sample) implements Api {

		@Override
		public void put(String style, String key, String text) {
			if (style.equals("record")) {
				this.vr.execute(new Put(key, text));
			}
			else {
				this.store.put(key, text);
			}
		}

		@Override
		public void putOnce(String id, String key, String text) {
			this.store.putOnce(id, key, text);
		}

		@Override
		public Item get(String consistency, int id) {
			return consistency.equals("query") ? this.store.get(id) : this.vr.read(switch (consistency) {
				case "lease" -> ReadOptions.lease();
				case "causal" -> ReadOptions.causalAfter(this.token.get());
				case "stale" -> ReadOptions.stale();
				default -> ReadOptions.linearizable();
			}, () -> this.store.items().get(id));
		}

		@Override
		public List<Item> range(int firstId, int size) {
			return this.vr.read(() -> this.store.items().range(firstId, firstId + size).values().toList());
		}

		@Override
		public List<Item> page(int firstId, int size) {
			return this.vr.read(() -> this.store.items().range(firstId, null).page(null, size).content());
		}

		@Override
		public List<Item> group(int group) {
			return this.vr.read(() -> this.store.groups().values(group).toList());
		}

		@Override
		public long countRange(int size) {
			return this.vr.read(() -> this.store.items().range(5, 5 + size).keys().count());
		}

		@Override
		public long countGroup(int group) {
			return this.vr.read(() -> this.store.groups().equalTo(group).keys().count());
		}

		@Override
		public List<Item> skip(int offset) {
			return this.vr
				.read(() -> this.store.items().keys().skip(offset).limit(20).map(this.store.items()::get).toList());
		}

		@Override
		public void schedule(String id) {
			this.store.schedule();
		}

		@Override
		public void announce(String key, String id) {
			this.store.announce(key, id);
		}

		@Override
		public void enqueue(String id) {
			this.store.enqueue(id);
		}

		@Override
		public void enqueueAll(String order, int count, String lastId) {
			this.store.enqueueAll(order.equals("keyed"), count, lastId);
		}

		@Override
		public void putWithFeed(String key, String text) {
			this.store.putFollowed(key, text);
		}

		@Override
		public Cache cache(String kind) {
			return this.caches.getCache(kind.equals("shared") ? Shop.CACHE : kind);
		}

		@Override
		public boolean readConfiguration(String format, int keys) throws IOException, InterruptedException {
			return this.sample.read(format, keys);
		}

	}

}
