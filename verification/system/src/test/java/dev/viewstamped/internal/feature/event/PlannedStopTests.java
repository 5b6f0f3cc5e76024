package dev.viewstamped.internal.feature.event;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.Stage;
import dev.viewstamped.test.EmbeddedVrCluster;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for outbox listeners and jobs that are running during a leadership transfer or a
 * graceful shutdown of the primary.
 */
@Tag("slow")
@Timeout(180)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("thorough")
class PlannedStopTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static final Duration LEASE = Duration.ofSeconds(4);

	private static final BlockingQueue<String> calls = new LinkedBlockingQueue<>();

	private static final Semaphore payments = new Semaphore(0);

	private static EmbeddedVrCluster cluster;

	@BeforeAll
	static void start() {
		cluster = EmbeddedVrCluster.of(Application.class)
			.property("vr.locks.lease", LEASE)
			.property("vr.drain.timeout", TIMEOUT)
			.property("vr.timing.request-timeout", "30s")
			.property("spring.lifecycle.timeout-per-shutdown-phase", TIMEOUT)
			.timeout(TIMEOUT)
			.build();
		cluster.start();
	}

	@AfterAll
	static void stop() {
		payments.release(100);
		IntStream.range(0, cluster.size()).forEach(cluster::kill);
		cluster.close();
	}

	@Test
	@Order(1)
	void leadershipTransferDoesNotReorderEvents() throws InterruptedException {
		int primary = cluster.primary();
		beginPayment(primary);
		cluster.replica(primary)
			.getBean(VrNode.class)
			.operate(OperatorCommand.TRANSFER_LEADERSHIP, 0, List.of(), TIMEOUT)
			.join();
		finishPaymentAfterFailover(primary);
	}

	@Test
	@Order(2)
	void shutdownPreservesEventOrderAndWaitsForLongJobToUnlock() throws Exception {
		int primary = cluster.primary();
		ConfigurableApplicationContext stopping = cluster.replica(primary);
		LockProvider other = cluster.replica((primary + 1) % 3).getBean(LockProvider.class);
		ReplicaGroup group = stopping.getBean(ReplicaGroup.class);
		SimpleLock job = stopping.getBean(LockProvider.class).lock(job()).orElseThrow();
		beginPayment(primary);
		CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> cluster.stop(primary),
				(task) -> new Thread(task).start());
		finishPaymentAfterFailover(primary);
		Awaitility.await().atMost(TIMEOUT).until(() -> !group.isRunning(Stage.SERVICE));
		Awaitility.await().during(LEASE.plusSeconds(1)).atMost(TIMEOUT).until(() -> !stopped.isDone());
		job.unlock();
		stopped.get();
		other.lock(job()).orElseThrow().unlock();
	}

	private static LockConfiguration job() {
		return new LockConfiguration(Instant.now(), "report", Duration.ofHours(1), Duration.ZERO);
	}

	private static void beginPayment(int primary) throws InterruptedException {
		calls.clear();
		cluster.replica(primary).getBean(VrOperations.class).execute(new Publish(List.of("paid", "shipped")));
		assertThat(nextCall()).isEqualTo("begin paid");
	}

	private static void finishPaymentAfterFailover(int primary) throws InterruptedException {
		VrNode other = cluster.replica((primary + 1) % 3).getBean(VrNode.class);
		Awaitility.await().atMost(TIMEOUT).until(() -> other.report().primary() != primary);
		assertThat(calls.poll(1, TimeUnit.SECONDS)).as("call while the listener is running").isNull();
		payments.release();
		assertThat(List.of(nextCall(), nextCall(), nextCall())).containsExactly("end paid", "begin shipped",
				"end shipped");
	}

	private static String nextCall() throws InterruptedException {
		return String.valueOf(calls.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
	}

	record Publish(List<String> states) implements Command<Void> {

	}

	record OrderChanged(String state) {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

		@ReplicatedCommand
		void publish(Publish command, CommandContext context) {
			command.states().forEach((state) -> context.publish(new OrderChanged(state)));
		}

		@ReplicatedEventListener(delivery = Delivery.ONE_INSTANCE, id = "Application.on")
		void on(OrderChanged event) throws InterruptedException {
			calls.add("begin " + event.state());
			if (event.state().equals("paid")) {
				payments.acquire();
			}
			calls.add("end " + event.state());
		}

	}

}
