package dev.viewstamped.benchmark.shop.redis;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.benchmark.shop.Api;
import dev.viewstamped.benchmark.shop.Locks;
import dev.viewstamped.benchmark.shop.RateLimit;
import io.lettuce.core.LMoveArgs;
import io.lettuce.core.cluster.api.async.RedisClusterAsyncCommands;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.cache.Cache;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.cache.RedisCacheWriter;
import org.springframework.data.redis.cache.RedisCacheWriter.RedisCacheWriterConfigurer;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisTemplate;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.ZSetOperations.TypedTuple;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.data.redis.serializer.RedisSerializer;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.session.data.redis.RedisSessionRepository;
import org.springframework.util.Assert;

/**
 * The {@link Api} on Redis, as a Spring application would write it.
 */
final class RedisApi implements Api {

	static final String CHANNEL = "news";

	private static final RedisScript<Boolean> PUT_ONCE = RedisScript.of("""
			if not redis.call('set', KEYS[1], '', 'nx', 'ex', 20) then return 0 end
			redis.call('set', KEYS[2], ARGV[1])
			return 1""", Boolean.class);

	private static final RedisScript<Boolean> PUT_WITH_FEED = RedisScript.of("""
			redis.call('set', KEYS[1], ARGV[1])
			redis.call('xadd', KEYS[2], 'maxlen', '~', 10000, '*', 'key', KEYS[1], 'value', ARGV[1])
			return 1""", Boolean.class);

	private final LettuceConnectionFactory connections;

	private final boolean replicated;

	private final StringRedisTemplate redis;

	private final RedisSessionRepository sessions;

	private final Locks locks;

	private final RedisCacheManager caches;

	RedisApi(LettuceConnectionFactory connections, boolean replicated) {
		this.connections = connections;
		this.replicated = replicated;
		this.redis = new StringRedisTemplate(connections);
		RedisTemplate<String, Object> objects = new RedisTemplate<>();
		objects.setConnectionFactory(connections);
		objects.setKeySerializer(RedisSerializer.string());
		objects.setHashKeySerializer(RedisSerializer.string());
		objects.afterPropertiesSet();
		this.sessions = new RedisSessionRepository(objects);
		this.locks = Locks.of(new RedisLockRegistry(connections, "locks"));
		this.caches = RedisCacheManager
			.builder(RedisCacheWriter.create(connections, RedisCacheWriterConfigurer::immediateWrites))
			.cacheDefaults(RedisCacheConfiguration.defaultCacheConfig().entryTtl(Duration.ofDays(1)))
			.build();
	}

	void fill() {
		for (int first = 0; first < ITEMS; first += 1000) {
			List<Item> items = IntStream.range(first, first + 1000).mapToObj(Item::of).toList();
			this.redis.opsForValue()
				.multiSet(items.stream()
					.collect(Collectors.toMap((item) -> "item:" + item.id(), JsonMapper.shared()::writeValueAsString)));
			this.redis.opsForZSet().add("items", membersOf(items));
			items.stream()
				.collect(Collectors.groupingBy(Item::group))
				.forEach((group, members) -> this.redis.opsForZSet().add("group:" + group, membersOf(members)));
		}
		for (int keys : List.of(1000, 10_000)) {
			this.redis.opsForHash()
				.putAll("configuration:" + keys, IntStream.range(0, keys)
					.boxed()
					.collect(Collectors.toMap((i) -> "part%s.key%s".formatted(i / 50, i), (i) -> "value-" + i)));
		}
	}

	private static Set<TypedTuple<String>> membersOf(List<Item> items) {
		return items.stream()
			.map((item) -> TypedTuple.of("item:" + item.id(), (double) item.id()))
			.collect(Collectors.toSet());
	}

	/** Deliver the enqueued IDs at least once, for ever. */
	void consume(Consumer<String> listener) {
		while (true) {
			String id = nativeCall((commands) -> commands
				.blmove(bytes("outbox"), bytes("delivering"), LMoveArgs.Builder.rightLeft(), 10L)
				.thenApply((found) -> (found != null) ? new String(found, StandardCharsets.UTF_8) : null));
			if (id != null) {
				listener.accept(id);
				this.redis.opsForList().remove("delivering", 1, id);
			}
		}
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

	/** Spring would open a connection for each blocking command. */
	@SuppressWarnings("unchecked")
	private <T> T nativeCall(Function<RedisClusterAsyncCommands<byte[], byte[]>, CompletionStage<T>> call) {
		try (RedisConnection connection = this.connections.getConnection()) {
			return call.apply((RedisClusterAsyncCommands<byte[], byte[]>) connection.getNativeConnection())
				.toCompletableFuture()
				.join();
		}
	}

	void awaitReplicas(int count) {
		Assert.state(nativeCall((commands) -> commands.waitForReplication(count, 30_000)) >= count,
				"A replica has not answered");
	}

	@Override
	public void confirm() {
		if (this.replicated) {
			awaitReplicas(1);
		}
	}

	@Override
	public void put(String style, String key, String text) {
		this.redis.opsForValue().set(key, text);
		confirm();
	}

	@Override
	public void putOnce(String id, String key, String text) {
		this.redis.execute(PUT_ONCE, List.of(id, key), text);
		confirm();
	}

	@Override
	public Item get(String consistency, int id) {
		return JsonMapper.shared().readValue(this.redis.opsForValue().get("item:" + id), Item.class);
	}

	private List<Item> load(Set<String> keys) {
		return this.redis.opsForValue()
			.multiGet(keys)
			.stream()
			.map((json) -> JsonMapper.shared().readValue(json, Item.class))
			.toList();
	}

	@Override
	public List<Item> range(int firstId, int size) {
		return load(this.redis.opsForZSet().rangeByScore("items", firstId, firstId + size - 1));
	}

	@Override
	public List<Item> page(int firstId, int size) {
		return load(this.redis.opsForZSet().rangeByScore("items", firstId, ITEMS, 0, size));
	}

	@Override
	public List<Item> group(int group) {
		return load(this.redis.opsForZSet().range("group:" + group, 0, -1));
	}

	@Override
	public long countRange(int size) {
		return this.redis.opsForZSet().count("items", 5, 4 + size);
	}

	@Override
	public long countGroup(int group) {
		return this.redis.opsForZSet().size("group:" + group);
	}

	@Override
	public List<Item> skip(int offset) {
		return load(this.redis.opsForZSet().range("items", offset, offset + 19));
	}

	@Override
	public void schedule(String id) {
		this.redis.opsForZSet().add("timers", id, System.currentTimeMillis());
		confirm();
		this.redis.opsForZSet().popMin("timers");
	}

	@Override
	public void announce(String key, String id) {
		this.redis.convertAndSend(CHANNEL, id);
	}

	@Override
	public void enqueue(String id) {
		this.redis.opsForList().leftPush("outbox", id);
		confirm();
	}

	@Override
	public void enqueueAll(String order, int count, String lastId) {
		this.redis.opsForList()
			.leftPushAll("outbox", IntStream.rangeClosed(1, count).mapToObj((i) -> (i < count) ? "" : lastId).toList());
		confirm();
	}

	@Override
	public void putWithFeed(String key, String text) {
		this.redis.execute(PUT_WITH_FEED, List.of(key, "feed"), text);
		confirm();
	}

	@Override
	public RedisSessionRepository sessions() {
		return this.sessions;
	}

	@Override
	public Locks locks() {
		return this.locks;
	}

	@Override
	public RateLimit rateLimit() {
		return RedisShop.rateLimit(this.redis);
	}

	@Override
	public Cache cache(String kind) {
		return this.caches.getCache(kind);
	}

	@Override
	public boolean readConfiguration(String format, int keys) {
		return this.redis.opsForHash().entries("configuration:" + keys).containsValue("value-" + (keys - 1));
	}

}
