package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.internal.protocol.message.Commit;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D25: how a client handles replies that are stale, late or missing.
 * <p>
 * Our rule: each reply identifies the client, the request and the log position, and a
 * client drops replies that are not meant for it. A command that was sent but got no
 * reply is reported as having an unknown outcome, not as failed. A client that cannot
 * reach the primary is served through the backups, which forward its requests.
 */
class ClientReplyTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int MORE = 16;

	/**
	 * All members have the entry of a command, but they cannot reach each other until the
	 * client has timed out.
	 */
	@Test
	void commandIsCommittedAfterItsClientTimedOut() {
		Story story = Story.bootstrapped(3)
			.write()
			.succeeds()
			.later(2)
			.drop(-1, A, PrepareOk.class)
			.drop(-1, Story.CLIENT, Reply.class)
			.write()
			.later(0.1)
			.separate(A, B, C)
			.separate(B, C)
			.later(6)
			.converges()
			.completesWith(Outcome.UNKNOWN);
		assertThat(story.appliedCommands()).isEqualTo(2);
	}

	@Test
	@Tag("mutation")
	void reportingATimeoutAsAFailureIsCaught() {
		NaiveRule.replace("return this.refusedUpTo == attempts();", "return true;")
			.isCaughtBy(getClass(), "commandIsCommittedAfterItsClientTimedOut", "DID-NOT-HAPPEN");
	}

	/**
	 * The reply is lost. The retried request is not executed again, and the client
	 * receives the original reply.
	 */
	@Test
	void lostReplyIsSentAgain() {
		Story story = Story.bootstrapped(3)
			.write()
			.succeeds()
			.drop(-1, Story.CLIENT, Reply.class)
			.write()
			.later(0.4)
			.pending()
			.pass()
			.succeeds()
			.converges();
		assertThat(story.appliedCommands()).isEqualTo(2);
	}

	@Test
	@Tag("mutation")
	void forgettingTheReplyIsCaught() {
		NaiveRule
			.replace("if (stored != null) { this.applier.reply(client, stored); return null; }",
					"if (stored != null) { return null; }")
			.isCaughtBy(getClass(), "lostReplyIsSentAgain", "should be [OK]");
	}

	/**
	 * The reply to a client's request 1 is delayed, and its session is evicted in the
	 * meantime. When the reply arrives, the client has a new ID and is waiting for the
	 * reply to its new request 1.
	 */
	@Test
	void replyToAnEarlierIdentityIsDropped() {
		Story.bootstrapped(3)
			.hold(-1, Story.CLIENT, Reply.class)
			.write()
			.eventuallyHeld(-1, Story.CLIENT, Reply.class)
			.release()
			.later(0.1)
			.crowd(MORE - 1)
			.later(2.6)
			.crowd(1)
			.later(0.4)
			.completesWith(Outcome.UNKNOWN)
			.write()
			.later(0.2)
			// The registration is answered when it is repeated, but the command cannot
			// commit
			.pass()
			.drop(A, -1, Prepare.class, Commit.class, NewState.class)
			.later(0.6)
			.pending()
			.release()
			.later(0.05)
			.converges();
	}

	@Test
	@Tag("mutation")
	void acceptingReplyToEarlierIdentityIsCaught() {
		NaiveRule.replace("else if (message.client().equals(this.registration.client())) {", "else if (true) {")
			.isCaughtBy(getClass(), "replyToAnEarlierIdentityIsDropped", "ACKNOWLEDGED");
	}

	/**
	 * The primary receives messages from the backups but not from the client.
	 */
	@Test
	void clientThatDoesNotReachThePrimaryIsServed() {
		Story.bootstrapped(3)
			.drop(Story.CLIENT, A)
			.write()
			.succeeds()
			.write()
			.succeeds()
			.now("no view was started", (cluster) -> cluster.maxView() == 0)
			.converges();
	}

	@Test
	@Tag("mutation")
	void backupsThatDoNotForwardAreCaught() {
		NaiveRule.replace("return knowsPrimary && !ReplyRoutes.isMember(origin);", "return false;")
			.isCaughtBy(getClass(), "clientThatDoesNotReachThePrimaryIsServed", "should be [OK]");
	}

}
