package dev.viewstamped.benchmark.shop.redis;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import dev.viewstamped.benchmark.Program;
import dev.viewstamped.benchmark.Settings;
import dev.viewstamped.benchmark.shop.Locks;
import dev.viewstamped.benchmark.shop.RateLimit;
import dev.viewstamped.benchmark.shop.Records;
import dev.viewstamped.benchmark.shop.Shop;

import org.springframework.context.annotation.Bean;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;
import org.springframework.integration.redis.util.RedisLockRegistry;
import org.springframework.integration.redis.util.RedisLockRegistry.RedisLockType;

/**
 * The shop on one Redis server without a replica, with Spring Session's default
 * repository. The first instance starts the server.
 */
public class RedisShop {

	static final int REDIS_PORT = 10;

	private static final RedisScript<Boolean> TAKE_PERMIT = RedisScript.of("""
			local time = redis.call('time')
			local now = time[1] * 1000 + math.floor(time[2] / 1000)
			local after = math.max(tonumber(redis.call('get', KEYS[1])) or 0, now) + %d
			if after > now + %d then return 0 end
			redis.call('set', KEYS[1], after, 'pxat', after)
			return 1""".formatted(RateLimit.REFILL.toMillis(), RateLimit.BURST * RateLimit.REFILL.toMillis()),
			Boolean.class);

	public static void main(String[] args) throws IOException {
		String port = Integer.toString(Settings.port(REDIS_PORT));
		if (args[0].equals("0")) {
			// For a full state, rewrite the file as often as this library writes one
			boolean full = Boolean.getBoolean("bench.append-only");
			Program.start("redis-server", "--bind", "127.0.0.1", "--port", port, "--save", "", "--appendonly",
					full ? "yes" : "no", "--auto-aof-rewrite-percentage", full ? "50" : "100", "--dir",
					Settings.data().toString());
			Settings.delay(REDIS_PORT);
		}
		System.setProperty("spring.data.redis.host", "127.0.0.1");
		System.setProperty("spring.data.redis.port", Integer.toString(Settings.port(Settings.remote(REDIS_PORT))));
		System.setProperty("spring.cache.type", "redis");
		System.setProperty("spring.cache.redis.time-to-live", "1d");
		Shop.run(RedisShop.class, args, (context) -> false);
	}

	@Bean
	Locks locks(RedisConnectionFactory redis) {
		return Locks.of(new RedisLockRegistry(redis, "locks"));
	}

	@Bean
	Locks pubSubLocks(RedisConnectionFactory redis) {
		RedisLockRegistry registry = new RedisLockRegistry(redis, "pub-sub-locks");
		registry.setRedisLockType(RedisLockType.PUB_SUB_LOCK);
		return Locks.of(registry);
	}

	@Bean
	Records records(StringRedisTemplate redis) {
		return new Records() {

			@Override
			public String read(String key) {
				return redis.opsForValue().get(key);
			}

			@Override
			public void write(Map<String, String> records) {
				redis.opsForValue().multiSet(records);
			}

			@Override
			public String latestFile() {
				return Stream.of(Settings.data().resolve("appendonlydir").toFile().list())
					.filter((name) -> name.startsWith("appendonly") && name.contains(".base."))
					.sorted()
					.findFirst()
					.orElse("none");
			}

		};
	}

	@Bean
	static RateLimit rateLimit(StringRedisTemplate redis) {
		return (caller) -> redis.execute(TAKE_PERMIT, List.of("rate-limit:" + caller));
	}

}
