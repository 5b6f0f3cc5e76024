package dev.viewstamped.internal.io.transport;

import dev.viewstamped.GroupCondition.Code;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.replica.port.Condition;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the latest handshake rejection per member, to report misconfiguration such as a
 * wrong secret or group name.
 */
final class Refusals {

	private static final long MEMORY_NANOS = Duration.ofSeconds(10).toNanos();

	private final TransportContext context;

	private final Map<Integer, Refusal> dialled = new ConcurrentSkipListMap<>();

	private final Map<Integer, Noted> accepted = new ConcurrentSkipListMap<>();

	Refusals(TransportContext context) {
		this.context = context;
	}

	void dialled(int memberId, @Nullable Refusal refusal) {
		put(this.dialled, memberId, refusal);
	}

	/**
	 * Record the outcome of an inbound connection from a member.
	 * @param refusal the reason why it was refused, or {@code null} if it was accepted
	 */
	void accepted(int memberId, @Nullable Refusal refusal) {
		if (this.context.roster().contains(memberId)) {
			put(this.accepted, memberId, (refusal != null) ? new Noted(refusal, this.context.nanoTime()) : null);
		}
	}

	@Nullable Condition current() {
		long now = this.context.nanoTime();
		Stream<Refusal> refusals = Stream.concat(concerned(this.dialled),
				concerned(this.accepted).filter((noted) -> now - noted.nanoTime() < MEMORY_NANOS).map(Noted::refusal));
		return refusals.map(Refusals::condition).filter(Objects::nonNull).findFirst().orElse(null);
	}

	private <T> Stream<T> concerned(Map<Integer, T> noted) {
		AddressBook roster = this.context.roster();
		return noted.entrySet()
			.stream()
			.filter((entry) -> roster.contains(entry.getKey()) && !roster.isFormer(entry.getKey()))
			.map(Map.Entry::getValue);
	}

	private static <T> void put(Map<Integer, T> map, int memberId, @Nullable T value) {
		if (value != null) {
			map.put(memberId, value);
		}
		else {
			map.remove(memberId);
		}
	}

	private static @Nullable Condition condition(Refusal refusal) {
		Code code = refusal.reason().conditionCode();
		return (code != null) ? new Condition.ConnectionRefused(code, refusal.text()) : null;
	}

	private record Noted(Refusal refusal, long nanoTime) {

	}

}
