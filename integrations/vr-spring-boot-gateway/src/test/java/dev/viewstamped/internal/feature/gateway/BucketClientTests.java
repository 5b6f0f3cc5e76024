package dev.viewstamped.internal.feature.gateway;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.CommandResult;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.feature.gateway.BucketStore.Request;
import dev.viewstamped.internal.feature.gateway.BucketStore.Take;
import dev.viewstamped.internal.feature.gateway.BucketStore.Taken;
import dev.viewstamped.internal.feature.gateway.Limit.Decision;
import dev.viewstamped.internal.spi.actuate.Meters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.gateway.event.FilterArgsEvent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.mockito.Mockito.mock;

/**
 * Tests {@link BucketClient} and {@link ReplicatedRateLimiter} with a group that answers
 * when the test says so.
 */
@ExtendWith(OutputCaptureExtension.class)
class BucketClientTests {

	private static final int MAX_WAITING = 8;

	private static final Decision ALLOWED = new Decision(true, 1);

	private final List<Take> commands = new ArrayList<>();

	private final List<CompletableFuture<CommandResult<Taken>>> answers = new ArrayList<>();

	private final MeterRegistry meters = new SimpleMeterRegistry();

	private long nanos;

	private final BucketClient client = new BucketClient(mock(VrOperations.class, (call) -> {
		this.commands.add(call.getArgument(0));
		this.answers.add(new CompletableFuture<>());
		return this.answers.get(this.answers.size() - 1);
	}), Duration.ofSeconds(1), MAX_WAITING * 256, () -> this.nanos);

	@BeforeEach
	void bindMeters() {
		this.client.bindTo(new Meters(this.meters));
	}

	@Test
	void requestsThatWaitShareTheNextCommand() {
		List<CompletableFuture<Decision>> decisions = IntStream.range(0, 5).mapToObj(this::take).toList();
		assertThat(this.commands).hasSize(1);
		answer(ALLOWED);
		answer(ALLOWED);
		assertThat(this.commands).map((command) -> command.requests().size()).containsExactly(1, 4);
		assertThat(decisions).allSatisfy((decision) -> assertThat(decision).isCompletedWithValue(ALLOWED));
		assertThat(this.meters.get("vr.gateway.usage").gauge().value()).isEqualTo(0.25);
	}

	@Test
	void emptyBucketCostsNoCommandUntilItsNextRefill() {
		take(1);
		answer(new Decision(true, 0));
		this.nanos += 399_999_999;
		assertThat(take(1)).isCompletedWithValue(new Decision(false, 0));
		assertThat(this.commands).hasSize(1);
		this.nanos++;
		assertThat(take(1)).isNotDone();
	}

	@Test
	void afterAFailureRequestsAreAdmittedAtOnceUntilTheGroupAnswers(CapturedOutput output) {
		List<CompletableFuture<Decision>> decisions = new ArrayList<>(List.of(take(1), take(2)));
		fail(new CommandOutcomeUnknownException("No answer"));
		decisions.addAll(List.of(take(3), take(4)));
		fail(new CommandOutcomeUnknownException("No answer"));
		decisions.add(take(5));
		assertThat(decisions).allSatisfy((decision) -> assertThat(decision).isCompletedWithValue(Decision.UNCHECKED));
		assertThat(count("vr.gateway.unchecked")).isEqualTo(5);
		assertThat(output.getAll()).containsOnlyOnce("admits all requests");
		assertThat(this.commands).hasSize(3);
		answer(ALLOWED);
		assertThat(take(6)).isNotDone();
	}

	@Test
	void busyGroupDoesNotLiftTheLimit() {
		List<Boolean> allowed = new ArrayList<>();
		for (int millis : new int[] { 0, 0, 1000, 2000, 0 }) {
			this.nanos += millis * 1_000_000L;
			allowed.add(takeWhileBusy());
			allowed.add(takeWhileBusy());
		}
		assertThat(allowed).containsExactly(true, true, false, false, true, false, true, true, false, false);
		assertThat(count("vr.gateway.local")).isEqualTo(5);
		assertThat(count("vr.gateway.unchecked")).isZero();
	}

	private boolean takeWhileBusy() {
		CompletableFuture<Decision> decision = take(1);
		fail(new CommandRejectedException("Busy", Reason.BUSY));
		return decision.join().allowed();
	}

	@Test
	void floodBeyondTheWaitingRequestsIsLimitedLocally() {
		IntStream.rangeClosed(0, MAX_WAITING).forEach((key) -> assertThat(take(key)).isNotDone());
		assertThat(IntStream.range(0, 4).mapToObj((i) -> take(100).getNow(Decision.UNCHECKED).allowed()))
			.containsExactly(true, true, false, false);
		assertThat(this.commands).hasSize(1);
	}

	@Test
	void filterChainContinuesOnAThreadOfReactor() {
		CompletableFuture<Boolean> onReactor = limiter(Map.of(), 1, 2, 1).isAllowed("route", "ann")
			.map((response) -> Schedulers.isInNonBlockingThread())
			.toFuture();
		answer(ALLOWED);
		assertThat(onReactor.join()).isTrue();
	}

	@Test
	void headersCanBeLeftOut() {
		assertThat(limiter(Map.of("spring.cloud.gateway.server.webflux.redis-rate-limiter.include-headers", false), 1,
				0, 1)
			.isAllowed("route", "ann")
			.blockOptional()
			.orElseThrow()
			.getHeaders()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "0, 1, 1", "1, -1, 1", "1, 9007199254740992, 1", "1, 1, 0" })
	void invalidArgumentsAreRefusedWithTheirRoute(int rate, long capacity, int cost) {
		assertThatIllegalArgumentException().isThrownBy(() -> limiter(Map.of(), rate, capacity, cost))
			.withMessageContainingAll("'route'", "burstCapacity " + capacity);
	}

	@Test
	void routeThatIsNotLimitedIsReported(CapturedOutput output) {
		limiter(Map.of(), 10, 5, 1);
		limiter(Map.of(), 10, 0, 1);
		assertThat(output.getAll()).doesNotContain("is not limited");
		limiter(Map.of(), 10, 4, 1);
		assertThat(output.getAll()).contains("'route' is not limited");
	}

	@Test
	void storedKeyOfABucketStaysTheSame() {
		assertThat(ReplicatedRateLimiter.hash("route", "ann")).hasToString("6ce49a66-3183-7d02-55bd-39565d07369b");
	}

	private ReplicatedRateLimiter limiter(Map<String, ?> properties, int rate, long capacity, int cost) {
		ReplicatedRateLimiter limiter = new ReplicatedRateLimiter(this.client,
				new Binder(new MapConfigurationPropertySource(properties)));
		limiter.onApplicationEvent(new FilterArgsEvent(this, "route", Map.of("redis-rate-limiter.replenishRate", rate,
				"redis-rate-limiter.burstCapacity", capacity, "redis-rate-limiter.requestedTokens", cost)));
		return limiter;
	}

	private CompletableFuture<Decision> take(int key) {
		return this.client.take(new Request(0, new UUID(0, key), new Limit(1, 2, 1)));
	}

	private void answer(Decision decision) {
		int last = this.commands.size() - 1;
		Taken taken = new Taken(Collections.nCopies(this.commands.get(last).requests().size(), decision), 400_000_000,
				1, 4);
		this.answers.get(last).complete(new CommandResult<>(taken, new Viewstamp(0, 0, 1), ""));
	}

	private void fail(RuntimeException failure) {
		this.answers.get(this.answers.size() - 1).completeExceptionally(failure);
	}

	private double count(String meter) {
		return this.meters.get(meter).functionCounter().count();
	}

}
