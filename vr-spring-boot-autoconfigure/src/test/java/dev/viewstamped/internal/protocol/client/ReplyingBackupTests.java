package dev.viewstamped.internal.protocol.client;

import java.util.UUID;

import org.junit.jupiter.api.Test;

import dev.viewstamped.internal.protocol.client.ScriptedNetwork.Sent;
import dev.viewstamped.internal.protocol.message.Request;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ReplyingBackup}.
 */
class ReplyingBackupTests {

	private final ClientFixture client = ClientFixture.registered(3);

	@Test
	void backupWithTheLeastIdThatKnowsTheClientIsNamed() {
		assertThat(named()).isEqualTo(Request.PRIMARY);
		locate(2, 0, 0);
		assertThat(named()).isEqualTo(2);
		locate(1, 0, 0);
		locate(2, 0, 0);
		locate(0, 0, 0);
		assertThat(named()).isEqualTo(1);
	}

	/**
	 * It may be the backup that does not reply.
	 */
	@Test
	void clientWithoutAReplyAsksThePrimaryAgainAndNamesNobody() {
		locate(1, 0, 0);
		this.client.submit("a");
		assertThat(this.client.network.next().request().replier()).isEqualTo(1);
		Sent again = this.client.awaitSent();
		assertThat(again.target()).isZero();
		assertThat(again.request().replier()).isEqualTo(Request.PRIMARY);
		assertThat(named()).isEqualTo(Request.PRIMARY);
	}

	@Test
	void backupIsNamedInTheViewThatItHasToldOf() {
		locate(1, 0, 0);
		locate(2, 1, 1);
		assertThat(named()).isEqualTo(2);
		locate(1, 2, 2);
		assertThat(named()).isEqualTo(1);
	}

	@Test
	void commandsAreSentAgainAtOnceWhenTheLinkOfTheBackupIsLost() {
		locate(1, 0, 0);
		this.client.submit("a");
		long number = this.client.network.next().request().requestNumber();
		this.client.network.connect(1, false);
		this.client.advance(1);
		Sent again = this.client.network.next();
		assertThat(again.target()).isZero();
		assertThat(again.request().requestNumber()).isEqualTo(number);
		this.client.network.connect(1, true);
		assertThat(named()).as("it does not know the new link").isEqualTo(Request.PRIMARY);
	}

	@Test
	void backupDoesNotKnowAnotherIdentity() {
		locate(1, 0, 0);
		this.client.submit("a");
		this.client.evict(this.client.network.next());
		this.client.submit("b");
		this.client.accept(this.client.network.next(), 20);
		assertThat(this.client.network.next().request().replier()).isEqualTo(Request.PRIMARY);
	}

	/**
	 * Whom the next command names.
	 */
	private int named() {
		this.client.network.forget();
		this.client.submit("x");
		Sent sent = this.client.network.next();
		this.client.executed(sent);
		return sent.request().replier();
	}

	private void locate(int target, long view, int primary) {
		this.client.network.forget();
		this.client.submit("y");
		Sent sent = this.client.network.next();
		this.client.executed(sent);
		UUID identity = sent.request().client();
		this.client.locate(target, identity, ClientFixture.GROUP, view, primary);
	}

}
