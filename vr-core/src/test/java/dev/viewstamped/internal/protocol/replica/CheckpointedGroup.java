package dev.viewstamped.internal.protocol.replica;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.CheckpointReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A test group that takes frequent checkpoints and runs without the simulator. Messages
 * and background work take one tick, and messages that the test filters out are lost.
 */
public final class CheckpointedGroup {

	public static final long TIMEOUT_NANOS = 100_000_000;

	public static final int INTERVAL_OPS = 20;

	private static final int RETAINED_ENTRIES = 10;

	private static final long TICK_NANOS = 5_000_000;

	private static final UUID CLIENT = new UUID(7, 7);

	/**
	 * A message in flight.
	 *
	 * @param from the sender
	 * @param to the receiver
	 * @param message the message
	 */
	public record Sent(int from, int to, PeerMessage message) {

	}

	/**
	 * Selects messages, for example those to deliver.
	 */
	public interface Filter {

		boolean passes(int from, int to, PeerMessage message);

	}

	public final List<Sent> delivered = new ArrayList<>();

	private final int size;

	private final CheckpointOptions checkpoints;

	private final @Nullable Process[] processes;

	private final Queue<Runnable> next = new ArrayDeque<>();

	private final List<Runnable> delayed = new ArrayList<>();

	private Filter filter = (from, to, message) -> true;

	private Filter delay = (from, to, message) -> false;

	private long nowNanos;

	private int processCount;

	private long session;

	private long requestNumber;

	private @Nullable Reply lastReply;

	private @Nullable Refused lastRefusal;

	public CheckpointedGroup(int size, int maxPageBytes) {
		this(size, maxPageBytes, 1 << 20, Long.MAX_VALUE);
	}

	public CheckpointedGroup(int size, int maxPageBytes, long retainedBytes, long maxLogBytes) {
		this.size = size;
		this.checkpoints = new CheckpointOptions(INTERVAL_OPS, Long.MAX_VALUE, 0, RETAINED_ENTRIES, retainedBytes,
				maxLogBytes, maxPageBytes, Long.MAX_VALUE, Long.MAX_VALUE);
		this.processes = new @Nullable Process[size];
	}

	/**
	 * Start all members and bootstrap the group.
	 */
	public CheckpointedGroup bootstrapped() {
		for (int member = 0; member < this.size; member++) {
			start(member);
		}
		runUntil(() -> isNormal(0) && isNormal(1) && isNormal(this.size - 1));
		sendAndAwait(new Request(new UUID(0, 0), CLIENT, 0, 0, 0, 1, Operation.REGISTER, new byte[0]));
		Reply registered = this.lastReply;
		this.session = (registered != null) ? registered.viewstamp().opNumber() : 0;
		return this;
	}

	public void start(int member) {
		Process process = new Process(member, ++this.processCount);
		this.processes[member] = process;
		process.replica.start();
	}

	public void crash(int member) {
		this.processes[member] = null;
	}

	public void deliverOnly(Filter newFilter) {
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

	public void isolate(int member) {
		deliverOnly((from, to, message) -> from != member && to != member);
	}

	public void heal() {
		deliverOnly((from, to, message) -> true);
	}

	/**
	 * Execute commands sequentially.
	 * @param count the number of commands
	 * @param keys the number of keys that the commands cycle through
	 */
	public void write(int count, int keys) {
		for (int i = 0; i < count; i++) {
			submitWrite(i, keys);
			runUntil(() -> this.lastReply != null && this.lastReply.requestNumber() == this.requestNumber);
		}
	}

	/**
	 * Send a command to the primary without waiting for the reply.
	 */
	void submitWrite(int i, int keys) {
		this.requestNumber++;
		String command = "k" + (i % keys) + "=" + "x".repeat(100) + this.requestNumber;
		send(new Request(report(primary()).groupId(), CLIENT, this.session, this.requestNumber, this.requestNumber - 1,
				1, Operation.COMMAND, command.getBytes(StandardCharsets.UTF_8)));
	}

	/**
	 * Send a command of the given size to the primary, and wait for its response.
	 * @return {@code false} if it was refused
	 */
	boolean tryWrite(int bytes) {
		submit(bytes);
		runUntil(() -> this.lastRefusal != null
				|| (this.lastReply != null && this.lastReply.requestNumber() == this.requestNumber));
		return this.lastRefusal == null;
	}

	/**
	 * Send a command of the given size to the primary, without waiting.
	 */
	void submit(int bytes) {
		this.lastRefusal = null;
		this.requestNumber++;
		send(new Request(report(primary()).groupId(), CLIENT, this.session, this.requestNumber, this.requestNumber - 1,
				1, Operation.COMMAND, ("k=" + "x".repeat(bytes - 2)).getBytes(StandardCharsets.UTF_8)));
	}

	/**
	 * Return the refusal of the last submitted command, if any.
	 */
	@Nullable Refused lastRefusal() {
		return this.lastRefusal;
	}

	private void sendAndAwait(Request request) {
		this.lastReply = null;
		send(request);
		runUntil(() -> this.lastReply != null);
	}

	private void send(Request request) {
		process(primary()).replica.onClientMessage(1, request);
	}

	int primary() {
		for (int member = 0; member < this.size; member++) {
			if (this.processes[member] != null && report(member).role() == Role.PRIMARY) {
				return member;
			}
		}
		throw new AssertionError("no primary");
	}

	public boolean isNormal(int member) {
		return this.processes[member] != null && report(member).status() == Status.NORMAL;
	}

	/**
	 * Return whether a member has normal status and has applied every entry that the
	 * primary has committed.
	 */
	public boolean hasCaughtUp(int member) {
		return isNormal(member) && report(member).appliedNumber() == report(primary()).commitNumber();
	}

	public ReplicaReport report(int member) {
		return process(member).replica.report();
	}

	public Replica replica(int member) {
		return process(member).replica;
	}

	public TextService service(int member) {
		return process(member).service;
	}

	public void assertSameState(int member, int other) {
		assertThat(service(member).contents()).isEqualTo(service(other).contents());
	}

	/**
	 * Return the latest checkpoint of a member. The member must not have changed views.
	 */
	public CheckpointId latestCheckpoint(int member) {
		CheckpointReport report = report(member).statistics().checkpoints();
		return new CheckpointId(new Viewstamp(0, report(member).view(), report.opNumber()),
				Objects.requireNonNull(report.digest(), "no checkpoint"));
	}

	/**
	 * Return the number of page bytes that were delivered to a member.
	 */
	public long pageBytesTo(int member) {
		return this.delivered.stream()
			.filter((sent) -> sent.to() == member && sent.message() instanceof NewPages)
			.mapToLong((sent) -> ((NewPages) sent.message()).bytes())
			.sum();
	}

	/**
	 * Return the members from which pages were requested.
	 */
	public List<Integer> sources() {
		return this.delivered.stream()
			.filter((sent) -> sent.message() instanceof GetPages)
			.map(Sent::to)
			.distinct()
			.toList();
	}

	public long nowNanos() {
		return this.nowNanos;
	}

	public void run(long durationNanos) {
		long end = this.nowNanos + durationNanos;
		while (this.nowNanos < end) {
			runTick();
		}
	}

	public void runUntil(BooleanSupplier condition) {
		long end = this.nowNanos + 600 * TIMEOUT_NANOS;
		while (!condition.getAsBoolean()) {
			assertThat(this.nowNanos).as("time, with %s", this).isLessThan(end);
			runTick();
		}
	}

	public void runTick() {
		this.nowNanos += TICK_NANOS;
		for (int i = this.next.size(); i > 0; i--) {
			this.next.remove().run();
		}
		for (Process process : this.processes) {
			if (process != null) {
				process.replica.tick();
				while (process.replica.flush()) {
					assertThat(process.replica).isNotNull();
				}
			}
		}
	}

	private Process process(int member) {
		Process process = this.processes[member];
		if (process == null) {
			throw new AssertionError("Member " + member + " is not up");
		}
		return process;
	}

	@Override
	public String toString() {
		StringBuilder text = new StringBuilder();
		for (int member = 0; member < this.size; member++) {
			text.append((this.processes[member] != null) ? report(member).toString() : "down").append('\n');
		}
		return text.toString();
	}

	/**
	 * A process of a member.
	 */
	private final class Process implements Network, Time, BackgroundExecutor {

		private final int member;

		private final TextService service = new TextService();

		private final Replica replica;

		private Process(int member, int processNumber) {
			this.member = member;
			List<Member> members = new ArrayList<>();
			for (int i = 0; i < CheckpointedGroup.this.size; i++) {
				members.add(new Member(i, "address-" + i));
			}
			this.replica = new Replica(
					new ReplicaOptions(member, new UUID(0, processNumber), new Configuration(0, members), true,
							new ReplicaTiming(TIMEOUT_NANOS / 10, TIMEOUT_NANOS, false),
							new ReplicaLimits(64, 10, 1 << 16, 16, 8, 1 << 16, 0, 1 << 16, 2_000_000_000),
							CheckpointedGroup.this.checkpoints),
					this, this, new Random(processNumber), this.service, this, Storage.NONE);
		}

		private boolean isUp() {
			return CheckpointedGroup.this.processes[this.member] == this;
		}

		@Override
		public void send(int memberId, PeerMessage message) {
			if (!CheckpointedGroup.this.filter.passes(this.member, memberId, message)) {
				return;
			}
			boolean isDelayed = CheckpointedGroup.this.delay.passes(this.member, memberId, message);
			(isDelayed ? CheckpointedGroup.this.delayed : CheckpointedGroup.this.next).add(() -> {
				Process receiver = CheckpointedGroup.this.processes[memberId];
				if (receiver != null) {
					CheckpointedGroup.this.delivered.add(new Sent(this.member, memberId, message));
					receiver.replica.onMessage(message);
				}
			});
		}

		@Override
		public void reply(long origin, ClientMessage message) {
			if (message instanceof Reply reply) {
				CheckpointedGroup.this.lastReply = reply;
			}
			else if (message instanceof Refused refused) {
				CheckpointedGroup.this.lastRefusal = refused;
			}
		}

		@Override
		public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
			CheckpointedGroup.this.next.add(() -> {
				if (isUp()) {
					runNow(work, done, failed);
				}
			});
		}

		private <T> void runNow(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
			T result;
			try {
				result = work.get();
			}
			catch (RuntimeException ex) {
				failed.accept(ex);
				return;
			}
			done.accept(result);
		}

		@Override
		public long monotonicNanos() {
			return CheckpointedGroup.this.nowNanos;
		}

		@Override
		public long wallClockNanos() {
			return CheckpointedGroup.this.nowNanos;
		}

	}

}
