package dev.viewstamped.internal.protocol.replica;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A set of in-memory replicas that runs without the simulator. Each message takes one
 * tick, and messages that the test filters out are lost.
 */
public class TickedProcesses {

	public static final long TIMEOUT_NANOS = 100_000_000;

	public static final long TICK_NANOS = 1_000_000;

	/**
	 * Decides which messages are delivered.
	 */
	public interface Filter {

		boolean passes(int from, int to, PeerMessage message);

	}

	/**
	 * A message in flight.
	 *
	 * @param from the sender
	 * @param to the receiver
	 * @param message the message
	 */
	public record Sent(int from, int to, PeerMessage message) {

	}

	public final List<Sent> delivered = new ArrayList<>();

	private final long tickNanos;

	private final boolean backgroundTakesATick;

	private final List<Runnable> delayed = new ArrayList<>();

	private Filter delay = (from, to, message) -> false;

	private final Map<Integer, Process> processes = new TreeMap<>();

	private final Queue<Runnable> next = new ArrayDeque<>();

	private final List<ClientMessage> replies = new ArrayList<>();

	private Filter filter = (from, to, message) -> true;

	private long nowNanos;

	private int processCount;

	TickedProcesses() {
		this(TICK_NANOS, false);
	}

	TickedProcesses(long tickNanos, boolean backgroundTakesATick) {
		this.tickNanos = tickNanos;
		this.backgroundTakesATick = backgroundTakesATick;
	}

	/**
	 * Return the number of the next process.
	 */
	final int nextProcessNumber() {
		return ++this.processCount;
	}

	/**
	 * Return the replies sent to clients and operators.
	 */
	final List<ClientMessage> replies() {
		return this.replies;
	}

	final void clearReplies() {
		this.replies.clear();
	}

	final void start(int id, ReplicaOptions options) {
		Process process = new Process(id, options);
		this.processes.put(id, process);
		process.replica.start();
	}

	public final void crash(int id) {
		this.processes.remove(id);
	}

	public final void deliverOnly(Filter newFilter) {
		this.filter = newFilter;
	}

	/**
	 * Hold back matching messages until {@link #deliverDelayed()} is called.
	 */
	public void delay(Filter which) {
		this.delay = which;
	}

	public void deliverDelayed() {
		this.delay = (from, to, message) -> false;
		this.next.addAll(this.delayed);
		this.delayed.clear();
	}

	public final void isolate(int id) {
		deliverOnly((from, to, message) -> from != id && to != id);
	}

	public final void heal() {
		deliverOnly((from, to, message) -> true);
	}

	final void send(int via, ClientMessage message) {
		replica(via).onClientMessage(1, message);
	}

	public final <T extends ClientMessage> @Nullable T latest(Class<T> type) {
		for (int i = this.replies.size() - 1; i >= 0; i--) {
			if (type.isInstance(this.replies.get(i))) {
				return type.cast(this.replies.get(i));
			}
		}
		return null;
	}

	public final int primary() {
		int primary = -1;
		long latest = -1;
		for (int id : this.processes.keySet()) {
			ReplicaReport report = report(id);
			long order = report.configuration().epoch() * 1000 + report.view();
			if (report.role() == Role.PRIMARY && order > latest) {
				primary = id;
				latest = order;
			}
		}
		assertThat(primary).as("primary of %s", this).isNotNegative();
		return primary;
	}

	public final boolean hasPrimaryIn(long epoch) {
		return this.processes.keySet()
			.stream()
			.anyMatch((id) -> report(id).role() == Role.PRIMARY && epoch(id) == epoch);
	}

	public final boolean isNormal(int id) {
		return this.processes.containsKey(id) && report(id).status() == Status.NORMAL;
	}

	/**
	 * Return whether the replica has applied every entry that the primary committed.
	 */
	public boolean hasCaughtUp(int id) {
		return report(id).appliedNumber() == report(primary()).commitNumber()
				&& report(id).opNumber() == report(primary()).opNumber();
	}

	public final long epoch(int id) {
		return report(id).configuration().epoch();
	}

	public final ReplicaReport report(int id) {
		return replica(id).report();
	}

	public final Replica replica(int id) {
		return process(id).replica;
	}

	public final TextService service(int id) {
		return process(id).service;
	}

	private Process process(int id) {
		Process process = this.processes.get(id);
		if (process == null) {
			throw new AssertionError("No process has id " + id);
		}
		return process;
	}

	public final Map<String, String> contents(int id) {
		Process process = this.processes.get(id);
		return (process != null) ? process.service.contents() : Map.of();
	}

	public final long nowNanos() {
		return this.nowNanos;
	}

	public final void run(long durationNanos) {
		long end = this.nowNanos + durationNanos;
		while (this.nowNanos < end) {
			runTick();
		}
	}

	public final void runUntil(BooleanSupplier condition) {
		long end = this.nowNanos + 5000 * this.tickNanos;
		while (!condition.getAsBoolean()) {
			assertThat(this.nowNanos).as("time, with %s", this).isLessThan(end);
			runTick();
		}
	}

	public final void runTick() {
		this.nowNanos += this.tickNanos;
		for (int i = this.next.size(); i > 0; i--) {
			this.next.remove().run();
		}
		for (Process process : List.copyOf(this.processes.values())) {
			process.replica.tick();
			while (process.replica.flush()) {
				assertThat(process.replica).isNotNull();
			}
		}
	}

	@Override
	public String toString() {
		StringBuilder text = new StringBuilder();
		for (int id : this.processes.keySet()) {
			ReplicaReport report = report(id);
			text.append(id)
				.append(": ")
				.append(List.of(report.role(), report.status(), epoch(id), report.view(), report.opNumber(),
						report.commitNumber(), report.appliedNumber(), report.membership().change(),
						"" + report.condition()))
				.append('\n');
		}
		return text.toString();
	}

	private final class Process implements Network, Time, BackgroundExecutor {

		private final int id;

		private final TextService service;

		private final Replica replica;

		private Process(int id, ReplicaOptions options) {
			this.id = id;
			this.service = new TextService(options.upgrades().build().release());
			this.replica = new Replica(options, this, this, new Random(TickedProcesses.this.processCount), this.service,
					TickedProcesses.this.backgroundTakesATick ? this : Checkpointing.directExecutor(), Storage.NONE);
		}

		@Override
		public void send(int memberId, PeerMessage message) {
			if (!TickedProcesses.this.filter.passes(this.id, memberId, message)) {
				return;
			}
			boolean isDelayed = TickedProcesses.this.delay.passes(this.id, memberId, message);
			(isDelayed ? TickedProcesses.this.delayed : TickedProcesses.this.next).add(() -> {
				Process receiver = TickedProcesses.this.processes.get(memberId);
				if (receiver != null && (isDelayed || isUp())) {
					TickedProcesses.this.delivered.add(new Sent(this.id, memberId, message));
					receiver.replica.onMessage(message);
				}
			});
		}

		private boolean isUp() {
			return TickedProcesses.this.processes.get(this.id) == this;
		}

		@Override
		public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
			TickedProcesses.this.next.add(() -> {
				if (isUp()) {
					Checkpointing.directExecutor().run(work, done, failed);
				}
			});
		}

		@Override
		public void reply(long origin, ClientMessage message) {
			TickedProcesses.this.replies.add(message);
		}

		@Override
		public long monotonicNanos() {
			return TickedProcesses.this.nowNanos;
		}

		@Override
		public long wallClockNanos() {
			return TickedProcesses.this.nowNanos;
		}

	}

}
