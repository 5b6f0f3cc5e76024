package dev.viewstamped.faults;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import org.awaitility.Awaitility;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lets a handler depend on a service that stops answering, in real processes.
 * <p>
 * A command must work within 40 s of its database's return. While a handler times out at
 * every call, nine tenths of the other commands must take under 200 ms.
 */
class CircuitBreakerVerification extends AbstractRegisterVerification {

	/** Long enough for the delay between trials to reach its maximum. */
	private static final Duration OUTAGE = Duration.ofSeconds(50);

	private static final Duration SILENCE = Duration.ofMinutes(2);

	private static final Duration SETTLING = Duration.ofSeconds(30);

	private static final Duration CALL_INTERVAL = Duration.ofMillis(100);

	private final List<Socket> lostConnections = new CopyOnWriteArrayList<>();

	private volatile boolean answering;

	@ParameterizedTest(name = "database returns to {0}")
	@ValueSource(ints = { 1, 3 })
	void commandWorksSoonAfterItsDatabaseReturns(int size) throws Exception {
		startProbes(size);
		try (ServerSocket database = new ServerSocket(0)) {
			this.threads.submit(() -> serve(database));
			String path = "/work?port=" + database.getLocalPort();
			Future<?> caller = keepCalling(size - 1, path);
			TimeUnit.SECONDS.sleep(OUTAGE.toSeconds());
			this.answering = true;
			long startNanos = System.nanoTime();
			Awaitility.await("the command works")
				.atMost(Duration.ofSeconds(40))
				.until(() -> send(size - 1, path).status() == 200);
			caller.cancel(true);
			System.out.printf("With %d instances and %d reads that never return, the command worked after %d s%n", size,
					this.lostConnections.size(), TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos));
			assertThat(this.lostConnections).hasSizeGreaterThanOrEqualTo(4);
		}
	}

	@ParameterizedTest(name = "service is silent for {0}")
	@ValueSource(ints = { 1, 3 })
	void otherCommandsStayFastWhileAHandlerAlwaysTimesOut(int size) throws Exception {
		startProbes(size);
		try (ServerSocket silent = new ServerSocket(0)) {
			keepCalling(0, "/fetch?port=" + silent.getLocalPort());
			long startNanos = System.nanoTime();
			List<Future<Boolean>> calls = new ArrayList<>();
			for (long dueNanos = 0; dueNanos < SILENCE.toNanos(); dueNanos += CALL_INTERVAL.toNanos()) {
				long offeredNanos = startNanos + dueNanos;
				TimeUnit.NANOSECONDS.sleep(offeredNanos - System.nanoTime());
				Future<Boolean> call = this.threads.submit(() -> send(size - 1, "/time").status() == 200
						&& System.nanoTime() - offeredNanos < TimeUnit.MILLISECONDS.toNanos(200));
				if (dueNanos >= SETTLING.toNanos()) {
					calls.add(call);
				}
			}
			int fast = 0;
			for (Future<Boolean> call : calls) {
				fast += call.get() ? 1 : 0;
			}
			System.out.printf("With %d instances, %d of %d other commands took under 200 ms%n", size, fast,
					calls.size());
			assertThat(fast).isGreaterThanOrEqualTo(calls.size() * 9 / 10);
		}
	}

	private void startProbes(int size) throws Exception {
		for (int id = 0; id < size; id++) {
			start(StarterPrograms.of(ProbeApplication.class, "256m"), id,
					List.of("--vr.members=" + String.join(",", addresses(IntStream.range(0, size)))));
		}
		awaitNormal(size);
	}

	/** Never answer or close a connection that was made during the outage. */
	private Void serve(ServerSocket database) throws IOException {
		while (true) {
			Socket connection = database.accept();
			if (this.answering) {
				connection.close();
			}
			else {
				this.lostConnections.add(connection);
			}
		}
	}

	private Future<?> keepCalling(int id, String path) {
		return this.threads.submit(() -> {
			while (true) {
				send(id, path);
				Thread.sleep(CALL_INTERVAL.toMillis());
			}
		});
	}

	@Override
	String logDirectory() {
		return "circuit-breaker";
	}

}
