package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

import dev.viewstamped.MapChange;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.test.EmbeddedVrCluster;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("thorough")
class RenewalTests {

	private static final int KEYS = 40;

	/** Whether or not the background removal comes first, listeners see the same. */
	@Test
	void listenersSeeTheExpiryAndTheAdditionAlsoInAnotherGroup() {
		try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(Application.class, Zones.class, Observer.class)
			.size(1)
			.groups(2)
			.build()) {
			cluster.start();
			Zones zones = cluster.group(0).replica(0).getBean(Zones.class);
			Map<Integer, String> seen = cluster.group(0).replica(0).getBean(Observer.class).seen;
			// The listener misses the other group's changes until it has subscribed there
			IntStream.range(-KEYS, 0).forEach((key) -> Awaitility.await().until(() -> {
				zones.hold(key, key);
				return seen.containsKey(key);
			}));
			for (int key = 0; key < KEYS; key += 2) {
				zones.hold(key, key + 1);
				zones.renew(key, key + 1);
			}
			Awaitility.await()
				.untilAsserted(() -> assertThat(IntStream.range(0, KEYS).mapToObj(seen::get))
					.containsOnly("COMMAND null>1, EXPIRY 1>null, COMMAND null>1"));
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

	static class Zones {

		private final PartitionedMap<Integer, Integer> zones;

		Zones(ReplicatedState state) {
			this.zones = state.partitionedMap("zones", Integer.class, Integer.class);
		}

		@ReplicatedCommand("hold")
		void hold(@PartitionKey int first, @PartitionKey int second) {
			this.zones.put(first, 1, Duration.ofNanos(1));
			this.zones.put(second, 1, Duration.ofNanos(1));
		}

		@ReplicatedCommand("renew")
		void renew(@PartitionKey int first, @PartitionKey int second) {
			this.zones.putIfAbsent(first, 1);
			this.zones.putIfAbsent(second, 1);
		}

	}

	static class Observer {

		private final Map<Integer, String> seen = new ConcurrentHashMap<>();

		@ReplicatedEventListener(map = "zones", delivery = Delivery.EVERY_INSTANCE)
		void on(MapChange<Integer, Integer> change) {
			this.seen.merge(change.key(), "%s %s>%s".formatted(change.cause(), change.before(), change.after()),
					(earlier, next) -> earlier + ", " + next);
		}

	}

}
