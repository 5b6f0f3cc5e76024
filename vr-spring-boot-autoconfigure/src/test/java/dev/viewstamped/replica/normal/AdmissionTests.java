package dev.viewstamped.replica.normal;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.message.ClientMessage;
import dev.viewstamped.message.Configuration;
import dev.viewstamped.message.Member;
import dev.viewstamped.message.Operation;
import dev.viewstamped.message.PeerMessage;
import dev.viewstamped.message.Reply;
import dev.viewstamped.message.Request;
import dev.viewstamped.replica.Checkpointing;
import dev.viewstamped.replica.EchoService;
import dev.viewstamped.replica.Entries;
import dev.viewstamped.replica.NoReaders;
import dev.viewstamped.replica.Replica;
import dev.viewstamped.replica.port.Background;
import dev.viewstamped.replica.port.Condition;
import dev.viewstamped.replica.port.Network;
import dev.viewstamped.replica.port.ReplicaLimits;
import dev.viewstamped.replica.port.ReplicaOptions;
import dev.viewstamped.replica.port.ReplicaTiming;
import dev.viewstamped.replica.port.Storage;
import dev.viewstamped.replica.port.Time;
import dev.viewstamped.state.Answer;
import dev.viewstamped.state.Invocation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Admission}: commands that wait for one that runs on another thread.
 */
class AdmissionTests implements Network, Time, EchoService, Background {

	private static final UUID CLIENT = new UUID(0, 1);

	private static final long MILLI = 1_000_000;

	private static final long VIEW_CHANGE_TIMEOUT = 1000 * MILLI;

	private final List<ClientMessage> replies = new ArrayList<>();

	private final Deque<Runnable> ends = new ArrayDeque<>();

	private long nowNanos = MILLI;

	private int givenUp;

	private final Replica replica = new Replica(new ReplicaOptions(0, new UUID(0, 9),
			new Configuration(0, List.of(new Member(0, "a"))), true,
			new ReplicaTiming(100 * MILLI, VIEW_CHANGE_TIMEOUT, false),
			new ReplicaLimits(8192, 512, 1 << 19, 8192, 8, 1 << 26, 0, 1 << 16, 2_000_000_000), Checkpointing.never()),
			this, this, new Random(1), this, this, new NoReaders(), Storage.NONE);

	private UUID group = new UUID(0, 0);

	private long session;

	AdmissionTests() {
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
	 * 3000 commands of 0.5 ms, which is quick, wait for one of 900 ms, which is allowed.
	 * The loop must hear and say something meanwhile.
	 */
	@Test
	void loopIsNotHeldUpByAllThatHasWaited() {
		request(1, "slow");
		for (int n = 2; n <= 3001; n++) {
			request(n, "quick");
		}
		this.nowNanos += 900 * MILLI;
		this.ends.remove().run();
		long before = this.nowNanos;
		this.replica.flush();
		assertThat(this.nowNanos - before).isLessThan(VIEW_CHANGE_TIMEOUT / 2);
	}

	/**
	 * A replica that has stopped cuts off the command that still runs.
	 */
	@Test
	void commandOfAStoppedReplicaIsGivenUp() {
		request(1, "slow");
		this.replica.stop(new Condition(Condition.DIVERGED, "for example"));
		tick(1000, 5 * MILLI);
		assertThat(this.givenUp).isEqualTo(1);
	}

	@Test
	void pauseOfTheProcessDoesNotCountAgainstACommand() {
		request(1, "slow");
		tick(8, 5 * MILLI);
		tick(3, 3000 * MILLI);
		tick(8, 5 * MILLI);
		assertThat(this.givenUp).isZero();
		this.ends.remove().run();
		this.replica.flush();
		assertThat(((Reply) this.replies.get(this.replies.size() - 1)).result()).isEqualTo(Entries.bytes("slow"));
	}

	@Test
	void commandTimesOutWhenTheProcessHasRunForTheLimit() {
		request(1, "slow");
		tick(400, 5 * MILLI);
		assertThat(this.givenUp).isZero();
		tick(1, 5 * MILLI);
		assertThat(this.givenUp).isEqualTo(1);
	}

	private void tick(int times, long intervalNanos) {
		for (int i = 0; i < times; i++) {
			this.nowNanos += intervalNanos;
			this.replica.tick();
			this.replica.flush();
		}
	}

	private void request(long number, String command) {
		this.replica.onClientMessage(5,
				new Request(this.group, CLIENT, this.session, number, 0, 1, Operation.COMMAND, Entries.bytes(command)));
	}

	@Override
	public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
		this.ends.add(() -> done.accept(work.get()));
	}

	@Override
	public Answer execute(Invocation invocation, byte[] command) {
		if (Entries.text(command).equals("slow")) {
			return Answer.by(() -> command);
		}
		this.nowNanos += MILLI / 2;
		return Answer.of(command);
	}

	@Override
	public byte[] giveUp() {
		this.givenUp++;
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
