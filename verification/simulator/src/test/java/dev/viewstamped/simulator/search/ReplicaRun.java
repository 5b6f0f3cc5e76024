package dev.viewstamped.simulator.search;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Ping;
import dev.viewstamped.internal.protocol.message.Pong;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Checkpointing;
import dev.viewstamped.internal.protocol.replica.EchoService;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;

/**
 * One incarnation of a production replica, with ports that make it a pure function of its
 * inputs: a clock that only advances on request, a counter as the random source, and a
 * network that records the sent messages.
 * <p>
 * Pings and Pongs are never sent. The wall clock is frozen, so the timestamps of entries
 * are determined by the log.
 */
final class ReplicaRun {

	static final long CLOCK_ORIGIN_NANOS = 1L << 50;

	static final long HEARTBEAT_NANOS = 10;

	static final long TIMEOUT_NANOS = 100;

	/** Longer than any timeout, even with maximum backoff. */
	static final long LONGEST_NANOS = 20 * TIMEOUT_NANOS;

	/**
	 * A message that a replica sent.
	 *
	 * @param to the receiver
	 * @param message the message
	 */
	record Sent(int to, PeerMessage message) {

	}

	private final List<Sent> sent = new ArrayList<>();

	private final List<Reply> replies = new ArrayList<>();

	private final History history = new History();

	private final Counter random;

	private final boolean contacts;

	private final Replica replica;

	private long nowNanos = CLOCK_ORIGIN_NANOS;

	/**
	 * Create a process without starting it.
	 * @param size the group size
	 * @param memberId the member ID
	 * @param incarnation the sequence number of the process
	 * @param contacts whether the fingerprint includes when other members were last heard
	 * from
	 */
	ReplicaRun(int size, int memberId, int incarnation, boolean contacts) {
		this.contacts = contacts;
		this.random = new Counter(memberId, incarnation);
		List<Member> members = IntStream.range(0, size).mapToObj((id) -> new Member(id, "member" + id + ":1")).toList();
		ReplicaOptions options = new ReplicaOptions(memberId, new UUID(0xB007, memberId * 100L + incarnation),
				new Configuration(0, members), true, new ReplicaTiming(HEARTBEAT_NANOS, TIMEOUT_NANOS, false),
				new ReplicaLimits(8, 4, 4096, 4, 4, 4096, TIMEOUT_NANOS, 100, 2_000_000_000), Checkpointing.never());
		this.replica = new Replica(options, new Recorder(), new Clock(), this.random, this.history,
				Checkpointing.directExecutor(), Storage.NONE);
	}

	void start() {
		this.replica.start();
		flush();
	}

	void deliver(PeerMessage message) {
		this.replica.onMessage(message);
		flush();
	}

	void submit(Request request) {
		this.replica.onClientMessage(1, request);
		flush();
	}

	/**
	 * Advance the clock.
	 * @param nanos the amount of time
	 */
	void advanceClock(long nanos) {
		this.nowNanos += nanos;
		this.replica.tick();
		flush();
	}

	void clearOutputs() {
		this.sent.clear();
		this.replies.clear();
	}

	List<Sent> sent() {
		return List.copyOf(this.sent);
	}

	List<Reply> replies() {
		return List.copyOf(this.replies);
	}

	List<String> applied() {
		return List.copyOf(this.history.applied);
	}

	/**
	 * Return the number of random IDs that this process has sent to others.
	 */
	int identities() {
		return (int) (this.random.shown / 2);
	}

	ReplicaReport report() {
		return this.replica.report();
	}

	String fingerprint() {
		return Fingerprint.of(this.replica, this.nowNanos, this.contacts);
	}

	private void flush() {
		while (this.replica.flush()) {
			continue;
		}
		this.random.count = this.random.shown;
	}

	private final class Recorder implements Network {

		@Override
		public void send(int memberId, PeerMessage message) {
			if (!(message instanceof Ping) && !(message instanceof Pong)) {
				PeerMessage read = MessageNormalizer.normalize(memberId, message);
				ReplicaRun.this.random.show(MessageNormalizer.identity(read));
				ReplicaRun.this.sent.add(new Sent(memberId, read));
			}
		}

		@Override
		public void reply(long origin, ClientMessage message) {
			if (message instanceof Reply reply) {
				ReplicaRun.this.replies.add(reply);
			}
		}

	}

	private final class Clock implements Time {

		@Override
		public long monotonicNanos() {
			return ReplicaRun.this.nowNanos;
		}

		@Override
		public long wallClockNanos() {
			return 1000;
		}

	}

	/**
	 * A deterministic source of IDs. An ID that was sent to others is unique across all
	 * incarnations of all members. An ID that was never sent may be reused.
	 */
	private static final class Counter implements RandomGenerator {

		private final long incarnation;

		private long count;

		private long shown;

		private Counter(int memberId, int incarnation) {
			this.incarnation = memberId * 100L + incarnation;
		}

		/**
		 * Record that an ID, which took two numbers, was sent. Only the first number is
		 * read, because a group's ID holds its age in place of the second.
		 */
		private void show(UUID id) {
			if (id.getMostSignificantBits() >> 20 == this.incarnation) {
				this.shown = Math.max(this.shown, (id.getMostSignificantBits() & 0xFFFFF) + 1);
			}
		}

		@Override
		public long nextLong() {
			return (this.incarnation << 20) + ++this.count;
		}

		@Override
		public long nextLong(long bound) {
			return 0;
		}

	}

	/**
	 * A service that executes commands on the primary. Each entry records how many
	 * commands preceded it, and can be applied only after exactly that many.
	 */
	private static final class History implements EchoService {

		private static final String AFTER = " after ";

		private final List<String> applied = new ArrayList<>();

		private int appended;

		@Override
		public HandlerResult execute(Invocation invocation, byte[] command) {
			int before = this.applied.size() + this.appended;
			return HandlerResult
				.of((new String(command, StandardCharsets.UTF_8) + AFTER + before).getBytes(StandardCharsets.UTF_8));
		}

		@Override
		public void appended(long opNumber, byte[] payload) {
			this.appended++;
		}

		@Override
		public void forgetAppended() {
			this.appended = 0;
		}

		@Override
		public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
			String[] executed = new String(payload, StandardCharsets.UTF_8).split(AFTER);
			if (Integer.parseInt(executed[1]) != this.applied.size()) {
				throw new IllegalStateException(viewstamp + " was executed after " + executed[1]
						+ " commands, not after " + this.applied.size());
			}
			this.appended = Math.max(0, this.appended - 1);
			this.applied.add(viewstamp + " " + executed[0]);
			return new byte[0];
		}

		@Override
		public HandlerResult answer(byte[] query, long sinceOpNumber) {
			return HandlerResult.of(new byte[0]);
		}

	}

}
