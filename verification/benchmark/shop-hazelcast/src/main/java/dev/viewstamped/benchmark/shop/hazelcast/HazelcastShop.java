package dev.viewstamped.benchmark.shop.hazelcast;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import com.hazelcast.config.AttributeConfig;
import com.hazelcast.config.Config;
import com.hazelcast.config.IndexConfig;
import com.hazelcast.config.IndexType;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.config.SerializerConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.ExtendedMapEntry;
import com.hazelcast.map.IMap;
import dev.viewstamped.benchmark.Settings;
import dev.viewstamped.benchmark.shop.Locks;
import dev.viewstamped.benchmark.shop.RateLimit;
import dev.viewstamped.benchmark.shop.Shop;

import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.session.MapSession;
import org.springframework.session.hazelcast.HazelcastIndexedSessionRepository;
import org.springframework.session.hazelcast.HazelcastSessionSerializer;
import org.springframework.session.hazelcast.PrincipalNameExtractor;
import org.springframework.session.hazelcast.config.annotation.web.http.EnableHazelcastHttpSession;

/**
 * The shop on embedded Hazelcast, with its default single backup and timeouts. The
 * sessions are set up as in Spring Session's guide.
 */
@EnableHazelcastHttpSession
public class HazelcastShop {

	private static final int FIRST_MEMBER_PORT = 10;

	public static void main(String[] args) throws IOException {
		System.setProperty("shop.instance", args[0]);
		Settings.delay(FIRST_MEMBER_PORT + Integer.parseInt(args[0]));
		// Each member owns a third of the data
		Shop.run(HazelcastShop.class, args, (context) -> true);
	}

	@Bean(destroyMethod = "shutdown")
	HazelcastInstance hazelcast() {
		Config config = new Config().setProperty("hazelcast.phone.home.enabled", "false");
		config.getNetworkConfig()
			.setPort(Settings.port(FIRST_MEMBER_PORT + Integer.getInteger("shop.instance")))
			.setPublicAddress(
					Settings.address(Settings.remote(FIRST_MEMBER_PORT + Integer.getInteger("shop.instance"))))
			.setPortAutoIncrement(false);
		config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
		JoinConfig join = config.getNetworkConfig().getJoin();
		join.getAutoDetectionConfig().setEnabled(false);
		join.getTcpIpConfig()
			.setEnabled(true)
			.setMembers(IntStream.range(0, Settings.REPLICAS)
				.mapToObj((id) -> Settings.address(Settings.remote(FIRST_MEMBER_PORT + id)))
				.toList());
		String principal = HazelcastIndexedSessionRepository.PRINCIPAL_NAME_ATTRIBUTE;
		config.getMapConfig(HazelcastIndexedSessionRepository.DEFAULT_SESSION_MAP_NAME)
			.addAttributeConfig(new AttributeConfig(principal, PrincipalNameExtractor.class.getName()))
			.addIndexConfig(new IndexConfig(IndexType.HASH, principal));
		config.getSerializationConfig()
			.addSerializerConfig(new SerializerConfig().setImplementation(new HazelcastSessionSerializer())
				.setTypeClass(MapSession.class));
		return Hazelcast.newHazelcastInstance(config);
	}

	@Bean
	CacheManager cacheManager(HazelcastInstance hazelcast) {
		SimpleCacheManager manager = new SimpleCacheManager();
		manager.setCaches(List.of(new ConcurrentMapCache(Shop.CACHE, hazelcast.getMap(Shop.CACHE), true)));
		return manager;
	}

	@Bean
	Locks locks(HazelcastInstance hazelcast) {
		IMap<String, String> locks = hazelcast.getMap("locks");
		return (name, action) -> {
			locks.lock(name);
			try {
				return action.getAsBoolean();
			}
			finally {
				locks.unlock(name);
			}
		};
	}

	@Bean
	RateLimit rateLimit(HazelcastInstance hazelcast) {
		IMap<String, Long> fullAt = hazelcast.getMap("rate-limit");
		return (caller) -> fullAt.executeOnKey(caller, new TakePermit(System.currentTimeMillis()));
	}

	private record TakePermit(long nowMillis) implements EntryProcessor<String, Long, Boolean> {

		@Override
		public Boolean process(Map.Entry<String, Long> bucket) {
			long after = RateLimit.take(bucket.getValue(), this.nowMillis);
			if (after != 0) {
				((ExtendedMapEntry<String, Long>) bucket).setValue(after, after - this.nowMillis,
						TimeUnit.MILLISECONDS);
			}
			return after != 0;
		}

	}

}
