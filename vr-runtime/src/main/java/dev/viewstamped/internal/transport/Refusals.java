package dev.viewstamped.internal.transport;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.handshake.Refusal;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the latest handshake rejection per member, to report misconfiguration such as a
 * wrong secret or group name.
 */
final class Refusals {

	private static final long RETENTION_NANOS = Duration.ofSeconds(10).toNanos();

	private final TransportContext context;

	private final Map<Integer, Refusal> outbound = new ConcurrentSkipListMap<>();

	private final Map<Integer, TimedRefusal> inbound = new ConcurrentSkipListMap<>();

	Refusals(TransportContext context) {
		this.context = context;
	}

	void outbound(int memberId, @Nullable Refusal refusal) {
		put(this.outbound, memberId, refusal);
	}

	/**
	 * Record the outcome of an inbound connection from a member.
	 * @param refusal the reason why it was refused, or {@code null} if it was accepted
	 */
	void inbound(int memberId, @Nullable Refusal refusal) {
		if (this.context.addressBook().contains(memberId)) {
			put(this.inbound, memberId, (refusal != null) ? new TimedRefusal(refusal, this.context.nanoTime()) : null);
		}
	}

	@Nullable Condition current() {
		long now = this.context.nanoTime();
		this.outbound.keySet().retainAll(this.context.addressBook().others());
		this.inbound.keySet().retainAll(this.context.addressBook().others());
		Stream<Refusal> refusals = Stream.concat(ofCurrentMembers(this.outbound),
				ofCurrentMembers(this.inbound).filter((recorded) -> now - recorded.nanoTime() < RETENTION_NANOS)
					.map(TimedRefusal::refusal));
		return refusals.map(Refusals::condition).filter(Objects::nonNull).findFirst().orElse(null);
	}

	private <T> Stream<T> ofCurrentMembers(Map<Integer, T> recorded) {
		AddressBook addressBook = this.context.addressBook();
		return recorded.entrySet()
			.stream()
			.filter((entry) -> addressBook.contains(entry.getKey()) && !addressBook.isFormer(entry.getKey()))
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
		return (code != null) ? new Condition.ConnectionRefused(code, refusal.message()) : null;
	}

	private record TimedRefusal(Refusal refusal, long nanoTime) {

	}

}
