package dev.viewstamped.simulator;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.simulator.network.MessageText;
import dev.viewstamped.simulator.network.Packet;
import org.jspecify.annotations.Nullable;

/**
 * Retains the most recent events of a run, which are printed on failure, and a hash of
 * all its events.
 */
public final class EventLog {

	private static final int MAX_EVENTS = 60;

	private final SimulatedTime time;

	private final boolean printing;

	private final Deque<Event> last = new ArrayDeque<>();

	private BiConsumer<String, @Nullable Packet> observer = (description, packet) -> {
	};

	private long step;

	private long hash = 1;

	public EventLog(SimulatedTime time, boolean printing) {
		this.time = time;
		this.printing = printing;
	}

	/**
	 * Pass the description and the packet of each later event to an observer, except for
	 * diagnostics.
	 */
	public void observe(BiConsumer<String, @Nullable Packet> observer) {
		this.observer = observer;
	}

	/**
	 * Record an event that concerns a packet.
	 */
	public void packet(String description, Packet packet) {
		add(description, packet);
		mix(packet.from());
		mix(packet.to());
		mix(packet.message().getClass().getSimpleName().hashCode());
		mix(MessageText.fingerprint(packet.message()));
	}

	/**
	 * Record that a member ignored a message. This is only a diagnostic, so it does not
	 * affect the hash.
	 */
	public void ignored(int memberId, PeerMessage message, String reason) {
		Packet packet = new Packet(message.header().from(), memberId, message, false, (arrived) -> {
		});
		retain(new Event(this.step, this.time.nowNanos(), () -> "ignored, " + reason, packet));
	}

	/**
	 * Record an event.
	 */
	public void note(String description) {
		add(description, null);
	}

	/**
	 * Record an event whose description is too expensive to create unless it is printed.
	 * Only its time affects the hash.
	 * @param description supplies a description of the event
	 */
	public void note(Supplier<String> description) {
		mix(this.time.nowNanos());
		retain(new Event(this.step, this.time.nowNanos(), description, null));
	}

	/**
	 * Record that a step of the run was taken and checked.
	 */
	public void step() {
		this.step++;
	}

	public long steps() {
		return this.step;
	}

	/**
	 * Mix a value into the hash.
	 */
	public void mix(long value) {
		this.hash = (this.hash ^ value) * 0x9E3779B97F4A7C15L;
		this.hash ^= this.hash >>> 29;
	}

	public long hash() {
		return this.hash;
	}

	/**
	 * Format the most recent events.
	 * @return one line per event
	 */
	public String text() {
		StringBuilder text = new StringBuilder();
		this.last.forEach((event) -> text.append(event).append('\n'));
		return text.toString();
	}

	private void add(String description, @Nullable Packet packet) {
		mix(this.time.nowNanos());
		mix(description.hashCode());
		this.observer.accept(description, packet);
		retain(new Event(this.step, this.time.nowNanos(), () -> description, packet));
	}

	private void retain(Event event) {
		if (this.last.size() == MAX_EVENTS) {
			this.last.removeFirst();
		}
		this.last.addLast(event);
		if (this.printing) {
			System.out.println(event);
		}
	}

	private static long epoch(ReplicaReport report) {
		return report.configuration().epoch();
	}

	private record Event(long step, long timeNanos, Supplier<String> description, @Nullable Packet packet) {

		@Override
		public String toString() {
			String text = String.format(Locale.ROOT, "%8d %12.6f  %s", this.step, this.timeNanos / 1e9,
					this.description.get());
			return (this.packet != null) ? String.format("%-32s %d -> %d  %s", text, this.packet.from(),
					this.packet.to(), MessageText.describe(this.packet.message())) : text;
		}

	}

	/**
	 * Record the state of a member if its status, role, view or epoch changed.
	 * @param before the report after the previous step, or {@code null} at the first step
	 * @param now the current report
	 */
	public void noteChange(@Nullable ReplicaReport before, ReplicaReport now) {
		boolean same = before != null && before.status() == now.status() && before.role() == now.role()
				&& before.view() == now.view() && epoch(before) == epoch(now);
		if (!same) {
			note("member " + now.memberId() + " is " + now.status()
					+ ((now.role() != Role.NONE) ? ", " + now.role() : "")
					+ ((epoch(now) > 0) ? ", epoch " + epoch(now) : "") + ", view " + now.view() + ", op "
					+ now.opNumber() + ", commit " + now.commitNumber());
		}
	}

}
