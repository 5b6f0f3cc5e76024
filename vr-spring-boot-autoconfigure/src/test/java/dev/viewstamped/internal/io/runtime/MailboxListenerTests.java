package dev.viewstamped.internal.io.runtime;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.client.ClientSession;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.LocatePrimary;
import dev.viewstamped.internal.protocol.message.NewState;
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

class MailboxListenerTests {

	private static final UUID ID = new UUID(1, 2);

	private static final Header HEADER = new Header(ID, 0, 0, 1, 1);

	private static final int LINK_BYTES = 1000;

	private final Mailbox<LoopEvent> mailbox = new Mailbox<>(LoopEvent::bytes);

	private final MailboxListener listener = new MailboxListener(this.mailbox, LINK_BYTES);

	@Test
	void messagesOfMembersAreRefusedBeyondTheBytesOfFourLinks() {
		assertThat(this.listener.onPeerMessage(new Forward(HEADER, request(4 * LINK_BYTES)))).isTrue();
		assertThat(this.listener.onPeerMessage(new Forward(HEADER, request(1)))).isFalse();
		assertThat(this.listener.onPeerMessage(new Forward(HEADER, new LocatePrimary(ID)))).isTrue();
	}

	@Test
	void requestsOfClientsLeaveRoomForMembers() {
		assertThat(this.listener.onClientMessage(1, request(2 * LINK_BYTES))).isTrue();
		assertThat(this.listener.onClientMessage(1, request(1))).isFalse();
		assertThat(this.listener.onPeerMessage(new Forward(HEADER, request(2 * LINK_BYTES)))).isTrue();
	}

	@Test
	void smallCallsAreTakenWhenLargeMessagesHaveFilledTheMailbox() {
		MailboxListener large = new MailboxListener(this.mailbox, 1 << 20);
		assertThat(large.onPeerMessage(new Forward(HEADER, request((4 << 20) - 100)))).isTrue();
		assertThat(large.onCall(call(64 * 1024))).isFalse();
		assertThat(large.onCall(call(1000))).isTrue();
	}

	private static LoopEvent.Call call(long bytes) {
		return new LoopEvent.Call() {

			@Override
			public long bytes() {
				return bytes;
			}

			@Override
			public void begin(ClientSession session) {
				throw new AssertionError("Nothing takes events from this mailbox");
			}

			@Override
			public void refuse(String why) {
				throw new AssertionError(why);
			}

		};
	}

	@Test
	void endsOfOthersAreNeverRefused() {
		this.listener.onPeerMessage(new Forward(HEADER, request(4 * LINK_BYTES)));
		this.listener.onClientClosed(1);
		this.listener.onPeerGone(1);
		this.listener.onSuperseded("test");
		assertThat(this.mailbox.size()).isEqualTo(4);
	}

	@Test
	@Timeout(20)
	void loopIsWokenOnlyWhenTheReaderBecomesIdle() {
		Thread loop = new Thread(() -> this.mailbox.await(TimeUnit.HOURS.toNanos(1)));
		loop.start();
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> loop.getState() == Thread.State.TIMED_WAITING);
		this.listener.onReadIdle();
		this.listener.onPeerMessage(new Forward(HEADER, request(1)));
		assertThat(loop.getState()).isEqualTo(Thread.State.TIMED_WAITING);
		this.listener.onReadIdle();
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> !loop.isAlive());

	}

	@Test
	void bytesOfEveryMessageThatCarriesAnyAreCounted() {
		byte[] bytes = new byte[500];
		Entry entry = new Entry(0, 0, 1, 1, Operation.COMMAND, ID, 1, 1, 0, bytes);
		assertThat(
				MessageBytes.of(new Prepare(HEADER, false, CrashVector.of(), Viewstamp.ZERO, 0, List.of(entry, entry))))
			.isGreaterThan(1000);
		assertThat(MessageBytes.of(new NewState(HEADER, Viewstamp.ZERO, List.of(entry), 0))).isGreaterThan(500);
		assertThat(MessageBytes.of(new Reply(ID, ID, 0, 0, 1, Viewstamp.ZERO, Reply.Outcome.EXECUTED, bytes)))
			.isEqualTo(500);
		assertThat(MessageBytes.of(new QueryRequest(ID, 1, Consistency.STALE, 0, 1, bytes))).isEqualTo(500);
		assertThat(MessageBytes.of(new QueryReply(ID, ID, 1, 0, 0, 1, bytes))).isEqualTo(500);
	}

	private static ClientMessage request(int bytes) {
		return new Request(ID, ID, 1, 1, 0, 1, Operation.COMMAND, new byte[bytes]);
	}

}
