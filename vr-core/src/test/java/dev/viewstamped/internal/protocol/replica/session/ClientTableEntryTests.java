package dev.viewstamped.internal.protocol.replica.session;

import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.Reply.Outcome;
import dev.viewstamped.internal.protocol.replica.Entries;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ClientTableEntry}.
 */
class ClientTableEntryTests {

	private static final int MORE_THAN_INITIAL_CAPACITY = 40;

	private final ClientTableEntry session = new ClientTableEntry(Entries.register(1, new UUID(0, 1)),
			new SessionLimits(1, 12, 100, 0));

	@Test
	void requestIsFinishedOnceAcknowledged() {
		assertThat(this.session.isFinished(1)).isFalse();
		this.session.acknowledge(3);
		assertThat(this.session.isFinished(3)).isTrue();
		assertThat(this.session.isFinished(4)).isFalse();
	}

	@Test
	void windowDoesNotOverflow() {
		assertThat(this.session.isBeyondWindow(4, Long.MAX_VALUE, 0)).isTrue();
		assertThat(this.session.isBeyondWindow(4, Long.MAX_VALUE, Long.MAX_VALUE - 4)).isFalse();
		assertThat(this.session.isBeyondWindow(4, 1, Long.MAX_VALUE)).isFalse();
	}

	@Test
	void windowStartsAfterLastAcknowledgedRequest() {
		assertThat(this.session.isBeyondWindow(4, 4, 0)).isFalse();
		assertThat(this.session.isBeyondWindow(4, 5, 0)).isTrue();
		assertThat(this.session.isBeyondWindow(4, 6, 2)).isFalse();
		assertThat(this.session.isBeyondWindow(4, 7, 2)).isTrue();
		this.session.acknowledge(3);
		assertThat(this.session.isBeyondWindow(4, 7, 0)).isFalse();
		assertThat(this.session.isBeyondWindow(4, 8, 0)).isTrue();
	}

	@Test
	void staleAcknowledgementIsIgnored() {
		store(4, 5);
		this.session.acknowledge(3);
		assertThat(this.session.acknowledge(1)).isZero();
		assertThat(this.session.isFinished(3)).isTrue();
		assertThat(this.session.find(4)).isNotNull();
		assertThat(this.session.replyBytes()).isEqualTo(5);
	}

	@Test
	void replyToOneRequestIsNotFoundForAnother() {
		store(1, 1);
		for (long other = 2; other <= MORE_THAN_INITIAL_CAPACITY; other++) {
			assertThat(this.session.find(other)).isNull();
		}
	}

	@Test
	void allRepliesAreCachedUntilAcknowledged() {
		for (long n = 1; n <= MORE_THAN_INITIAL_CAPACITY; n++) {
			store(n, 1);
		}
		for (long n = 1; n <= MORE_THAN_INITIAL_CAPACITY; n++) {
			CachedReply reply = Objects.requireNonNull(this.session.find(n));
			assertThat(reply.viewstamp().opNumber()).isEqualTo(100 + n);
		}
		assertThat(this.session.replyBytes()).isEqualTo(MORE_THAN_INITIAL_CAPACITY);
	}

	@Test
	void acknowledgementFreesCoveredReplies() {
		store(1, 3);
		store(2, 4);
		store(3, 5);
		assertThat(this.session.acknowledge(2)).isEqualTo(7);
		assertThat(this.session.find(1)).isNull();
		assertThat(this.session.find(2)).isNull();
		assertThat(this.session.find(3)).isNotNull();
		assertThat(this.session.replyBytes()).isEqualTo(5);
		assertThat(this.session.acknowledge(1000)).isEqualTo(5);
		assertThat(this.session.find(3)).isNull();
		assertThat(this.session.replyBytes()).isZero();
	}

	private void store(long requestNumber, int bytes) {
		this.session.store(new CachedReply(requestNumber, new Viewstamp(0, 0, 100 + requestNumber), Outcome.EXECUTED,
				new byte[bytes]));
	}

}
