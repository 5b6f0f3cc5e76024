package dev.viewstamped.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.Message;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.QueryReply;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Operation;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

class MailboxTests {

	private static final UUID ID = new UUID(1, 2);

	private static final Header HEADER = new Header(ID, 0, 0, 1, 1);

	private static final int CONNECTION_BYTES = 1000;

	private final Mailbox mailbox = new Mailbox(CONNECTION_BYTES);

	@Test
	void loopIsFarBehindAnEventUntilOneRoundReachesIt() {
		for (int i = 0; i <= EventLoop.MAX_BATCH_SIZE; i++) {
			this.mailbox.onClientMessage(1, new LocatePrimary(ID));
		}
		long position = this.mailbox.latestPosition();
		assertThat(this.mailbox.isFarBehind(position)).isTrue();
		this.mailbox.poll();
		assertThat(this.mailbox.latestPosition()).isEqualTo(position);
		this.mailbox.onClientMessage(2, new LocatePrimary(ID));
		assertThat(this.mailbox.isFarBehind(position)).isFalse();
	}

	@Test
	void peerMessagesAreRefusedBeyondTheLimitOfFourConnections() {
		assertThat(this.mailbox.onPeerMessage(new Forward(HEADER, request(4 * CONNECTION_BYTES)))).isTrue();
		assertThat(this.mailbox.onPeerMessage(new Forward(HEADER, request(1)))).isFalse();
		assertThat(this.mailbox.onPeerMessage(new Forward(HEADER, new LocatePrimary(ID)))).isTrue();
	}

	@Test
	void requestsOfClientsLeaveRoomForMembers() {
		assertThat(this.mailbox.onClientMessage(1, request(2 * CONNECTION_BYTES))).isTrue();
		assertThat(this.mailbox.onClientMessage(1, request(1))).isFalse();
		assertThat(this.mailbox.onPeerMessage(new Forward(HEADER, request(2 * CONNECTION_BYTES)))).isTrue();
	}

	@Test
	void callsAreRefusedBeyondHalfOfTheEventLimit() {
		for (int i = 0; i < 1 << 15; i++) {
			assertThat(this.mailbox.onCall(call(0))).isTrue();
		}
		assertThat(this.mailbox.onCall(call(0))).isFalse();
		assertThat(this.mailbox.onPeerMessage(new Forward(HEADER, request(0)))).isTrue();
	}

	@Test
	void pollingFreesCapacity() {
		this.mailbox.onClientMessage(1, request(2 * CONNECTION_BYTES));
		this.mailbox.poll();
		assertThat(this.mailbox.onClientMessage(1, request(2 * CONNECTION_BYTES))).isTrue();
	}

	@Test
	void droppingOutdatedEventsFreesCapacityAndKeepsTheOthersInOrder() {
		this.mailbox.put(call(1));
		this.mailbox.onPeerMessage(new Forward(HEADER, request(3 * CONNECTION_BYTES)));
		this.mailbox.put(call(2));
		this.mailbox.dropOutdated();
		assertThat(this.mailbox.size()).isEqualTo(2);
		assertThat(this.mailbox.onPeerMessage(new Forward(HEADER, request(3 * CONNECTION_BYTES)))).isTrue();
		assertThat(this.mailbox.poll()).isEqualTo(call(1));
		assertThat(this.mailbox.poll()).isEqualTo(call(2));
	}

	@Test
	void drainLeavesEventsThatArriveMeanwhile() {
		this.mailbox.put(call(1));
		List<LoopEvent> drained = new ArrayList<>();
		this.mailbox.drain((event) -> {
			drained.add(event);
			this.mailbox.put(call(2));
		});
		assertThat(drained).containsExactly(call(1));
		assertThat(this.mailbox.poll()).isEqualTo(call(2));
	}

	@Test
	void putWakesASleepingLoop() {
		Thread loop = new Thread(() -> this.mailbox.await(TimeUnit.HOURS.toNanos(1)));
		loop.start();
		Awaitility.await()
			.atMost(Duration.ofSeconds(20))
			.until(() -> Arrays.toString(loop.getStackTrace()).contains("doSelect"));
		this.mailbox.put(call(0));
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> !loop.isAlive());
	}

	@Test
	@Timeout(20)
	void concurrentEventsArriveOnceInPerThreadOrder() throws InterruptedException {
		int threads = 4;
		int each = 20_000;
		List<Thread> producers = new ArrayList<>();
		for (int t = 0; t < threads; t++) {
			int first = t * each;
			Thread producer = new Thread(() -> {
				for (int i = 0; i < each; i++) {
					this.mailbox.put(new NamedCall(String.valueOf(first + i), 0));
				}
			});
			producers.add(producer);
			producer.start();
		}
		int[] next = new int[threads];
		for (int received = 0; received < threads * each; received++) {
			LoopEvent event = this.mailbox.poll();
			while (event == null) {
				this.mailbox.await(TimeUnit.SECONDS.toNanos(10));
				event = this.mailbox.poll();
			}
			int number = Integer.parseInt(((NamedCall) event).name());
			assertThat(number % each).isEqualTo(next[number / each]);
			next[number / each]++;
		}
		for (Thread producer : producers) {
			producer.join();
		}
		assertThat(this.mailbox.isEmpty()).isTrue();
		assertThat(this.mailbox.size()).isZero();
	}

	@Test
	void endsOfOthersAreNeverRefused() {
		this.mailbox.onPeerMessage(new Forward(HEADER, request(4 * CONNECTION_BYTES)));
		this.mailbox.onClientClosed(1);
		this.mailbox.onPeerGone(1);
		this.mailbox.onSuperseded("test");
		assertThat(this.mailbox.size()).isEqualTo(4);
	}

	@Test
	void bytesOfEveryMessageThatCarriesAnyAreCounted() {
		byte[] bytes = new byte[500];
		Entry entry = new Entry(0, 0, 1, 1, Operation.COMMAND, ID, 1, 1, 0, bytes);
		assertThat(bytesOf(new Prepare(HEADER, 0, false, CrashVector.of(), Viewstamp.ZERO, 0, List.of(entry, entry))))
			.isGreaterThan(1000);
		assertThat(bytesOf(new NewState(HEADER, Viewstamp.ZERO, List.of(entry), 0))).isGreaterThan(500);
		assertThat(bytesOf(new Reply(ID, ID, 0, 0, 1, Viewstamp.ZERO, Reply.Outcome.EXECUTED, bytes))).isEqualTo(500);
		assertThat(bytesOf(new QueryRequest(ID, 1, Consistency.STALE, 0, 1, bytes))).isEqualTo(500);
		assertThat(bytesOf(new QueryReply(ID, ID, 1, 0, 0, 1, bytes))).isEqualTo(500);
	}

	private static long bytesOf(Message message) {
		return (message instanceof PeerMessage peerMessage) ? new LoopEvent.FromPeer(peerMessage).bytes()
				: new LoopEvent.FromMember(0, (ClientMessage) message).bytes();
	}

	private static LoopEvent.Call call(long bytes) {
		return new NamedCall("call", bytes);
	}

	private static ClientMessage request(int bytes) {
		return new Request(ID, ID, 1, 1, 0, 1, Operation.COMMAND, new byte[bytes]);
	}

}
