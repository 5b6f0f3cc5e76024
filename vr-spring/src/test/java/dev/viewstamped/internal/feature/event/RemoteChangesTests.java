package dev.viewstamped.internal.feature.event;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import dev.viewstamped.Command;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.internal.handler.execution.LocalOperations;
import dev.viewstamped.internal.handler.execution.ServiceReplica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

/**
 * Tests for {@link RemoteChanges}, using a client-only application that listens to two
 * maps and polls different replicas in turn.
 */
class RemoteChangesTests {

	private long nowNanos;

	private final ServiceReplica first = replica("stock", "prices");

	private final ServiceReplica second = replica("stock", "prices");

	private final ServiceReplica older = replica("stock");

	private final LocalOperations group = new LocalOperations(this.first, this.second, this.older);

	private final ServiceReplica client = ServiceReplica.of((state) -> List.of());

	private final RecentChanges recent = new RecentChanges(this.client.maps(), this.client.service().changes(),
			16 << 20, () -> this.nowNanos);

	private final RemoteChanges remote = new RemoteChanges(this.recent.rings().own(), List.of("stock", "prices"),
			this.client.maps(), this.group, () -> fail("No map is partitioned"), () -> this.nowNanos);

	private long position;

	RemoteChangesTests() {
		this.recent.observe(this.client.maps().map("stock", String.class, Integer.class));
		this.recent.observe(this.client.maps().map("prices", String.class, Integer.class));
		put("stock", 0);
	}

	@Test
	void pollingResumesAtSamePositionOnAnotherReplica() throws InterruptedException {
		assertThat(received()).containsExactly("missed");
		put("stock", 1);
		assertThat(received()).containsExactly("stock 1");
		put("prices", 2);
		this.group.routeQueriesTo(this.second);
		assertThat(received()).containsExactly("prices 2");
	}

	@Test
	void restartedReplicaBuffersChangesBeforeFirstPoll() throws InterruptedException {
		ServiceReplica restarted = replica("stock", "prices");
		assertThat(received()).containsExactly("missed");
		assertThat(received()).as("the listener has subscribed").isEmpty();
		this.group.add(restarted);
		put("stock", 1);
		this.group.routeQueriesTo(restarted);
		assertThat(received()).containsExactly("stock 1");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void mapUnknownToReplicaDoesNotBlockOtherMaps(CapturedOutput output) throws InterruptedException {
		this.group.routeQueriesTo(this.older);
		assertThat(received()).containsExactly("missed");
		put("prices", 1);
		put("stock", 2);
		assertThat(received()).containsExactly("stock 2");
		assertThat(output).containsOnlyOnce("[prices]");
		this.group.routeQueriesTo(this.first);
		assertThat(received()).as("a price changed in the meantime").containsExactly("missed");
		put("prices", 3);
		assertThat(received()).containsExactly("prices 3");
	}

	@Test
	void subscriptionExpiresWithoutAClient() throws InterruptedException {
		assertThat(received()).containsExactly("missed");
		this.nowNanos += RecentChanges.SUBSCRIPTION_NANOS;
		put("stock", 1);
		assertThat(received()).as("the change was not buffered").containsExactly("missed");
		put("stock", 2);
		assertThat(received()).containsExactly("stock 2");
	}

	@Test
	void clientRenewsItsSubscriptionAtAllReplicas() throws InterruptedException {
		assertThat(received()).containsExactly("missed");
		for (int i = 0; i < 4; i++) {
			this.nowNanos += RecentChanges.SUBSCRIPTION_NANOS / 2;
			assertThat(received()).isEmpty();
		}
		put("stock", 1);
		this.group.routeQueriesTo(this.second);
		assertThat(received()).containsExactly("stock 1");
	}

	private void put(String map, int value) {
		this.group.execute(new Put(map, value));
	}

	private List<String> received() throws InterruptedException {
		this.remote.poll(0);
		ChangeRing ring = this.recent.rings().own();
		List<String> received = new ArrayList<>((this.position < ring.start()) ? List.of("missed") : List.of());
		for (this.position = Math.max(this.position, ring.start()); this.position < ring.end(); this.position++) {
			ChangeRecord next = Objects.requireNonNull(ring.get(this.position));
			received.add(next.change().map() + " " + next.change().after());
		}
		return received;
	}

	private ServiceReplica replica(String... names) {
		return ServiceReplica.withBeans((member) -> {
			Map<String, ReplicatedMap<String, Integer>> maps = new HashMap<>();
			for (String name : names) {
				maps.put(name, member.maps().map(name, String.class, Integer.class));
			}
			RecentChanges recent = new RecentChanges(member.maps(), member.service().changes(), 16 << 20,
					() -> this.nowNanos);
			return List.of(new Shop(maps), recent,
					new RemoteSubscriptions(member.maps(), member.service().changes(), recent));
		});
	}

	record Put(String map, int value) implements Command<Void> {

	}

	record Shop(Map<String, ReplicatedMap<String, Integer>> maps) {

		@ReplicatedCommand
		void put(Put command) {
			Objects.requireNonNull(this.maps.get(command.map())).put("tea", command.value());
		}

	}

}
