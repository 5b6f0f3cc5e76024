package dev.viewstamped.internal.protocol.replica.normal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Refused;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.replica.Checkpointing;
import dev.viewstamped.internal.protocol.replica.EchoService;
import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Storage;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.state.CallClassifier;
import dev.viewstamped.internal.protocol.state.ChangeSignal;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CommandSequencer} with commands queued behind one that runs on another
 * thread.
 */
class CommandSequencerTests implements Network, Time, EchoService, CallClassifier, BackgroundExecutor {

	private static final UUID CLIENT = new UUID(0, 1);

	private static final long MILLI = 1_000_000;

	private static final long VIEW_CHANGE_TIMEOUT = 1000 * MILLI;

	private final List<ClientMessage> replies = new ArrayList<>();

	private final Deque<Runnable> completions = new ArrayDeque<>();

	private long nowNanos = MILLI;

	private int abortCount;

	private final Replica replica = new Replica(new ReplicaOptions(0, new UUID(0, 9),
			new Configuration(0, List.of(new Member(0, "a"))), true,
			new ReplicaTiming(100 * MILLI, VIEW_CHANGE_TIMEOUT, false),
			new ReplicaLimits(8192, 512, 1 << 19, 16384, 8, 1 << 26, 0, 1 << 16, 2_000_000_000), Checkpointing.never()),
			this, this, new Random(1), this, this, Storage.NONE);

	private UUID group = new UUID(0, 0);

	private long session;

	CommandSequencerTests() {
		this.replica.start();
		for (int i = 0; i < 10; i++) {
			this.nowNanos += 5 * MILLI;
			this.replica.tick();
			this.replica.flush();
		}
		this.replica.onClientMessage(5, new Request(this.group, CLIENT, 0, 0, 0, 1, Operation.REGISTER, new byte[0]));
		this.replica.flush();
		Reply registered = (Reply) this.replies.get(this.replies.size() - 1);
		this.group = registered.groupId();
		this.session = registered.viewstamp().opNumber();
	}

	/**
	 * 3000 quick commands of 0.5 ms queue up behind one of 900 ms, which is within the
	 * limit. The event loop must keep sending and receiving while it drains the queue.
	 */
	@Test
	void queuedCommandsDoNotBlockEventLoop() {
		request(1, "slow");
		for (int n = 2; n <= 3001; n++) {
			request(n, "quick");
		}
		this.nowNanos += 900 * MILLI;
		this.completions.remove().run();
		long before = this.nowNanos;
		this.replica.flush();
		assertThat(this.nowNanos - before).isLessThan(VIEW_CHANGE_TIMEOUT / 2);
	}

	/**
	 * A stopped replica aborts the command that is still running.
	 */
	@Test
	void runningCommandIsAbortedWhenReplicaStops() {
		request(1, "slow");
		this.replica.stop(new Condition.LogMismatch(0, 1));
		tick(1000, 5 * MILLI);
		assertThat(this.abortCount).isEqualTo(1);
	}

	@Test
	void processPauseDoesNotCountTowardsCommandTimeout() {
		request(1, "slow");
		tick(8, 5 * MILLI);
		tick(3, 3000 * MILLI);
		tick(8, 5 * MILLI);
		assertThat(this.abortCount).isZero();
		this.completions.remove().run();
		this.replica.flush();
		assertThat(((Reply) this.replies.get(this.replies.size() - 1)).result()).isEqualTo(Entries.bytes("slow"));
	}

	@Test
	void commandTimesOutWhenTheProcessHasRunForTheLimit() {
		request(1, "slow");
		tick(400, 5 * MILLI);
		assertThat(this.abortCount).isZero();
		tick(1, 5 * MILLI);
		assertThat(this.abortCount).isEqualTo(1);
	}

	@Test
	void essentialCommandIsNotShed() {
		request(1, "slow");
		request(2, "unlock", 500);
		request(3, "quick", 500);
		tick(200, 5 * MILLI);
		assertThat(this.replies).contains(new Refused(CLIENT, 3, 1, Refused.Reason.OVERLOADED));
		this.completions.remove().run();
		this.replica.flush();
		assertThat(executed()).containsExactly(1L, 2L);
	}

	@Test
	void fullQueueHasRoomForOtherKinds() {
		request(1, "slow");
		for (int n = 2; n <= 8194; n++) {
			request(n, "quick", 5000);
		}
		request(8195, "other", 5000);
		assertThat(this.replies).filteredOn(Refused.class::isInstance)
			.containsExactly(new Refused(CLIENT, 8194, 1, Refused.Reason.BUSY));
	}

	/**
	 * These commands run on the loop, so no other thread makes them wait.
	 */
	@Test
	void floodOfQuickCommandsDoesNotStarveOthers() {
		long before = this.nowNanos;
		for (int n = 1; n <= 3000; n++) {
			request(n, "quick");
		}
		request(3001, "other");
		while (!executed().contains(3001L)) {
			this.replica.flush();
		}
		assertThat(this.nowNanos - before).isLessThan(200 * MILLI);
	}

	@Test
	void parkedCommandLearnsInTimeThatItsCallerGivesUp() {
		request(1, "locked", 2000);
		tick(290, 5 * MILLI);
		assertThat(executed()).isEmpty();
		tick(20, 5 * MILLI);
		assertThat(executed()).containsExactly(1L);
	}

	@Test
	void shortQueueKeepsTheOrderOfArrival() {
		request(1, "slow");
		for (int n = 2; n <= 100; n++) {
			request(n, (n % 10 == 0) ? "other" : "quick");
		}
		this.completions.remove().run();
		tick(5, MILLI);
		assertThat(executed()).hasSize(100).isSorted();
	}

	private List<Long> executed() {
		return this.replies.stream()
			.filter(Reply.class::isInstance)
			.map((reply) -> ((Reply) reply).requestNumber())
			.filter((number) -> number > 0)
			.toList();
	}

	@Override
	public CallClassifier calls() {
		return this;
	}

	@Override
	public boolean hasCommandHandler(byte[] command) {
		return true;
	}

	@Override
	public String nameOf(byte[] call) {
		return Entries.text(call);
	}

	@Override
	public boolean isEssential(String kind) {
		return kind.equals("unlock");
	}

	private void tick(int times, long intervalNanos) {
		for (int i = 0; i < times; i++) {
			this.nowNanos += intervalNanos;
			this.replica.tick();
			this.replica.flush();
		}
	}

	private void request(long number, String command) {
		request(number, command, 0);
	}

	private void request(long number, String command, long timeoutMillis) {
		this.replica.onClientMessage(5, new Request(this.group, CLIENT, this.session, number, 0, 1, timeoutMillis,
				Operation.COMMAND, Entries.bytes(command)));
	}

	@Override
	public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
		this.completions.add(() -> done.accept(work.get()));
	}

	@Override
	public HandlerResult execute(Invocation invocation, byte[] command) {
		if (Entries.text(command).equals("slow")) {
			return HandlerResult.deferred(() -> command);
		}
		if (Entries.text(command).equals("locked") && !invocation.request().late()) {
			return HandlerResult.parked(new ChangeSignal() {

				@Override
				public void subscribe(Runnable listener) {
				}

				@Override
				public void unsubscribe(Runnable listener) {
				}

			});
		}
		this.nowNanos += MILLI / 2;
		return HandlerResult.of(command);
	}

	@Override
	public byte[] abort() {
		this.abortCount++;
		return new byte[0];
	}

	@Override
	public void send(int memberId, PeerMessage message) {
	}

	@Override
	public void reply(long origin, ClientMessage message) {
		this.replies.add(message);
	}

	@Override
	public long monotonicNanos() {
		return this.nowNanos;
	}

	@Override
	public long wallClockNanos() {
		return this.nowNanos;
	}

}
