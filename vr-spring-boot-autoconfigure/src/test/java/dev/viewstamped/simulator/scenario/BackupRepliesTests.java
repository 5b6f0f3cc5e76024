package dev.viewstamped.simulator.scenario;

import org.junit.jupiter.api.Test;

import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.simulator.Story;
import dev.viewstamped.simulator.naive.NaiveRule;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;

/**
 * Who replies to a client that has sent a command to the primary (§4.1 step 5 has the
 * primary do it): in a group of three a backup, which has the result a message earlier,
 * and the primary if the backup does not come to it.
 */
class BackupRepliesTests {

	/** Less than after which a client asks again, in view-change time-outs. */
	private static final double SOON = 0.1;

	@Test
	void clientHearsFromABackupBeforeThePrimaryKnows() {
		located().drop(-1, A, PrepareOk.class).write().later(0.02).answeredAlready().pass().converges();
	}

	@Test
	void primaryThatLeavesNothingToBackupsIsCaught() {
		NaiveRule.replace("member.lastNumber = entry.opNumber();", "if (true) { return -1; }")
			.isCaughtBy(getClass(), "clientHearsFromABackupBeforeThePrimaryKnows", "should be answered by now");
	}

	@Test
	void primaryRepliesForABackupThatIsSlow() {
		located().drop(A, B).write().later(SOON).answeredAlready().pass().converges();
	}

	@Test
	void waitingForABackupThatIsSlowIsCaught() {
		NaiveRule.replace("takeBack(Math.max(reached, member.settledNumber), dueNumber);", "")
			.isCaughtBy(getClass(), "primaryRepliesForABackupThatIsSlow", "should be answered by now");
	}

	/**
	 * The primary knows that the backup has the command, and nobody knows that its reply
	 * was lost with it.
	 */
	@Test
	void clientAsksAgainWhenItsBackupIsGone() {
		located().drop(B, Story.CLIENT, Reply.class)
			.write()
			.later(0.05)
			.pending()
			.crash(B)
			.later(0.05)
			.answeredAlready()
			.pass()
			.restart(B)
			.recovers(B)
			.converges();
	}

	@Test
	void waitingForABackupThatIsGoneIsCaught() {
		NaiveRule.replace("if (this.routing.replier().forgetIfLost()) {", "if (false) {")
			.isCaughtBy(getClass(), "clientAsksAgainWhenItsBackupIsGone", "should be answered by now");
	}

	/**
	 * B and the client do not hear each other, and neither notices.
	 */
	@Test
	void clientThatDoesNotHearABackupWaitsForItOnce() {
		located().drop(B, Story.CLIENT)
			.write()
			.later(SOON)
			.pending()
			.answered()
			.write()
			.later(SOON)
			.answeredAlready()
			.pass()
			.converges();
	}

	@Test
	void namingABackupThatWasNotHeardIsCaught() {
		NaiveRule.replace("routing.replier().forget(); return routing.first();", "return routing.first();")
			.isCaughtBy(getClass(), "clientThatDoesNotHearABackupWaitsForItOnce", "should be answered by now");
	}

	/**
	 * All members have told the client where the primary is, and there is little load.
	 */
	private static Story located() {
		return Story.formed(3).write().answered().later(2).writes(3);
	}

}
