package dev.viewstamped.simulator.scenario;

import org.junit.jupiter.api.Test;

import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.simulator.Invocation.Outcome;
import dev.viewstamped.simulator.Story;
import dev.viewstamped.simulator.naive.NaiveRule;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D25: how a client handles replies that are stale, late or missing.
 * <p>
 * Our rule: each reply identifies the client, the request and the log position, and a
 * client drops replies that are not meant for it. A command that was sent but got no
 * reply is reported as having an unknown outcome, not as failed. A client that cannot
 * reach the primary is served through the backups, which forward its requests.
 */
class D25ReplyTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int MORE = 16;

	/**
	 * All members have the entry of a command, but they cannot reach each other until the
	 * client has timed out.
	 */
	@Test
	void commandIsCommittedAfterItsClientGaveUp() {
		Story story = Story.formed(3)
			.write()
			.answered()
			.later(2)
			.drop(-1, A, PrepareOk.class)
			.drop(-1, Story.CLIENT, Reply.class)
			.write()
			.later(0.1)
			.separate(A, B, C)
			.separate(B, C)
			.later(6)
			.converges()
			.ends(Outcome.UNKNOWN);
		assertThat(story.executed()).isEqualTo(2);
	}

	@Test
	void reportingATimeoutAsAFailureIsCaught() {
		NaiveRule.replace("return this.refusedUpTo == attempts();", "return true;")
			.isCaughtBy(getClass(), "commandIsCommittedAfterItsClientGaveUp", "DID-NOT-HAPPEN");
	}

	/**
	 * The reply is lost. The retried request is not executed again, and the client
	 * receives the original reply.
	 */
	@Test
	void replyThatWasLostIsSentAgain() {
		Story story = Story.formed(3)
			.write()
			.answered()
			.drop(-1, Story.CLIENT, Reply.class)
			.write()
			.later(0.4)
			.pending()
			.pass()
			.answered()
			.converges();
		assertThat(story.executed()).isEqualTo(2);
	}

	@Test
	void forgettingTheReplyIsCaught() {
		NaiveRule
			.replace("if (stored != null) { this.execution.reply(client, stored); return null; }",
					"if (stored != null) { return null; }")
			.isCaughtBy(getClass(), "replyThatWasLostIsSentAgain", "should be [OK]");
	}

	/**
	 * The reply to a client's request 1 is delayed, and its session is evicted in the
	 * meantime. When the reply arrives, the client has a new ID and is waiting for the
	 * reply to its new request 1.
	 */
	@Test
	void replyToAnEarlierIdentityIsDropped() {
		Story.formed(3)
			.hold(-1, Story.CLIENT, Reply.class)
			.write()
			.eventuallyHeld(-1, Story.CLIENT, Reply.class)
			.release()
			.later(0.1)
			.crowd(MORE - 1)
			.later(2.6)
			.crowd(1)
			.later(0.4)
			.ends(Outcome.UNKNOWN)
			.write()
			.later(0.2)
			.release()
			.converges();
	}

	@Test
	void takingAReplyToAnEarlierIdentityIsCaught() {
		NaiveRule.replace("else if (message.client().equals(this.registration.client())) {", "else {")
			.isCaughtBy(getClass(), "replyToAnEarlierIdentityIsDropped", "ACKNOWLEDGED");
	}

	/**
	 * The primary receives messages from the backups but not from the client.
	 */
	@Test
	void clientThatDoesNotReachThePrimaryIsServed() {
		Story.formed(3)
			.drop(Story.CLIENT, A)
			.write()
			.answered()
			.write()
			.answered()
			.now("no view was started", (cluster) -> cluster.maxView() == 0)
			.converges();
	}

	@Test
	void backupsThatHandNothingOnAreCaught() {
		NaiveRule.replace("return knowsPrimary && !ReplyRoutes.isMember(origin);", "return false;")
			.isCaughtBy(getClass(), "clientThatDoesNotReachThePrimaryIsServed", "should be [OK]");
	}

}
