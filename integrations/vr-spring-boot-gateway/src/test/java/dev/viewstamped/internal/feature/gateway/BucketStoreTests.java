package dev.viewstamped.internal.feature.gateway;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.gateway.BucketStore.Request;
import dev.viewstamped.internal.feature.gateway.BucketStore.Take;
import dev.viewstamped.internal.feature.gateway.BucketStore.Taken;
import dev.viewstamped.internal.feature.gateway.Limit.Decision;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.test.VrTest;
import dev.viewstamped.test.VrTestClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link BucketStore}, with a quota that allows 512 buckets.
 */
@VrTest(properties = "vr.limits.state-size=1MB")
@Tag("slow")
class BucketStoreTests {

	private static final int BOUND = 512;

	private static final Limit HOURLY = new Limit(1, 3600, 3600);

	@Autowired
	private VrOperations vr;

	@Autowired
	private VrTestClock clock;

	@AfterEach
	void bucketsExpireWhenTheyAreFull() {
		this.clock.advance(Duration.ofHours(2));
		assertThat(take(List.of()).buckets()).isZero();
	}

	@Test
	void bucketRefillsAtItsRate() {
		Request request = request(0, 0, new Limit(2, 10_000, 4000));
		assertThat(take(List.of(request, request, request)).decisions()).containsExactly(new Decision(true, 6000),
				new Decision(true, 2000), new Decision(false, 2000));
		this.clock.advance(Duration.ofSeconds(1000));
		assertThat(take(List.of(request, request)).decisions()).map(Decision::allowed).containsExactly(true, false);
	}

	@Test
	void floodOfKeysIsBoundedAndLiftsNoLimit() {
		assertThat(isAllowed(request(0, 0, HOURLY))).isTrue();
		Taken flooded = flood(0);
		assertThat(flooded.buckets()).isEqualTo(BOUND + 256);
		assertThat(flooded.decisions()).filteredOn(Decision::allowed).hasSize(BOUND + 256 - 1);
		assertThat(isAllowed(request(0, 0, HOURLY))).isFalse();
		assertThat(isAllowed(request(1, 0, HOURLY))).as("a new key of another route").isTrue();
		assertThat(isAllowed(request(1, 0, HOURLY))).isFalse();
		flood(1);
		assertThat(flood(2).buckets()).isEqualTo(2 * BOUND);
	}

	@Test
	void keyGetsNoSecondBurstWhenThereIsRoomAgain() {
		take(IntStream.range(0, BOUND).mapToObj((key) -> request(0, key, new Limit(1, 600, 600))).toList());
		assertThat(isAllowed(request(1, 0, HOURLY))).isTrue();
		this.clock.advance(Duration.ofSeconds(601));
		assertThat(isAllowed(request(1, 0, HOURLY))).isFalse();
	}

	@Test
	void bucketsAndTheQuotaDoNotAffectEachOther() {
		flood(0);
		this.vr.execute(new Fill(0, 500_000));
		this.vr.execute(new Fill(1, 540_000));
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> this.vr.execute(new Fill(2, 10_000)));
		assertThat(flood(1).decisions()).anyMatch(Decision::allowed);
	}

	private Taken flood(int route) {
		return take(IntStream.rangeClosed(1, 2 * BOUND).mapToObj((key) -> request(route, key, HOURLY)).toList());
	}

	private boolean isAllowed(Request request) {
		return take(List.of(request)).decisions().get(0).allowed();
	}

	private Taken take(List<Request> requests) {
		return this.vr.execute(new Take(requests));
	}

	private static Request request(int route, int key, Limit limit) {
		return new Request(route, new UUID(1000 + route, key), limit);
	}

	@Configuration(proxyBeanMethods = false)
	@Import(Data.class)
	static class Application {

		@Bean
		GroupExtension.Factory buckets() {
			return (group) -> new BucketStore(group.maps());
		}

	}

	static class Data {

		private final ReplicatedMap<Integer, String> data;

		Data(ReplicatedState state) {
			this.data = state.map("data", Integer.class, String.class);
		}

		@ReplicatedCommand
		void fill(Fill command) {
			this.data.put(command.key(), "x".repeat(command.bytes()));
		}

	}

	record Fill(int key, int bytes) implements Command<Void> {
	}

}
