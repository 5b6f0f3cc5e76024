package dev.viewstamped.benchmark.aeron;

import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.benchmark.Settings;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * The endpoints of the members and the idle strategy of their agents. All agents back
 * off, because busy-spinning agents need more cores than are available.
 */
final class Endpoints {

	static final int ARCHIVE = 4;

	private static final int MAX_SPINS = 10;

	private static final int MAX_YIELDS = 5;

	private static final long MIN_PARK_NANOS = TimeUnit.MICROSECONDS.toNanos(1);

	private static final long MAX_PARK_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

	private static final int PORTS_PER_MEMBER = 10;

	private Endpoints() {
	}

	static Supplier<IdleStrategy> idle() {
		return () -> new BackoffIdleStrategy(MAX_SPINS, MAX_YIELDS, MIN_PARK_NANOS, MAX_PARK_NANOS);
	}

	static String endpoint(int member, int purpose) {
		return Settings.address(PORTS_PER_MEMBER * member + purpose);
	}

	static String ingress() {
		return IntStream.range(0, Settings.replicas())
			.mapToObj((member) -> member + "=" + endpoint(member, 0))
			.collect(Collectors.joining(","));
	}

	/**
	 * Return the members with their ingress, consensus, log, catch-up and archive
	 * endpoints.
	 */
	static String members() {
		return IntStream.range(0, Settings.replicas())
			.mapToObj((member) -> member + ","
					+ IntStream.rangeClosed(0, ARCHIVE)
						.mapToObj((purpose) -> endpoint(member, purpose))
						.collect(Collectors.joining(",")))
			.collect(Collectors.joining("|"));
	}

}
