package dev.viewstamped.simulator.scenario.checkpoint;

import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.simulator.history.Invocation;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.CheckpointsEvery;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.simulator.scenario.Members.A;
import static dev.viewstamped.simulator.scenario.Members.B;
import static dev.viewstamped.simulator.scenario.Members.C;

/**
 * D19: in §5.1, a checkpoint holds only the application state. A command is executed and
 * its reply is lost. The others truncate their logs, and C, which was unavailable,
 * installs a checkpoint. When C becomes primary, the client retries. C then does not know
 * the client or, worse, executes the command a second time.
 * <p>
 * Our rule: the checkpoint includes the client table and its replies.
 */
class CheckpointedClientTableTests {

	@Test
	void replicaRestoredFromCheckpointRepliesToEarlierRequest() {
		Story story = Story.group(3)
			.with(CheckpointsEvery.ops(3).inSmallMessages())
			.bootstrap()
			.pause(C)
			.drop(-1, Story.CLIENT, Reply.class)
			.write();
		Invocation earlier = story.lastCall();
		story.later(0.2)
			.writeAt(B)
			.later(0.2)
			.writeAt(B)
			.later(0.2)
			.writeAt(B)
			.later(0.2)
			.writeAt(B)
			.later(0.2)
			.writeAt(B)
			.later(0.2)
			.writeAt(B)
			.later(0.2)
			.now("the log of member 0 is truncated",
					(cluster) -> cluster.replica(A).report().statistics().firstOpNumber() > 3)
			.resume(C)
			.eventually("member 2 has all entries",
					(cluster) -> cluster.replica(C).report().appliedNumber() == cluster.replica(A)
						.report()
						.appliedNumber())
			.isolate(B)
			.crash(A)
			.later(0.1)
			.heal()
			.isolate(A)
			.now("the reply has not arrived", (cluster) -> earlier.outcome() == Outcome.PENDING)
			.pass()
			.drop(A, Story.CLIENT, Reply.class)
			.drop(B, Story.CLIENT, Reply.class)
			.eventually("member 2 replies", (cluster) -> earlier.outcome() == Outcome.OK)
			.converges();
	}

	@Test
	@Tag("mutation")
	void checkpointWithoutTheClientTableIsCaught() {
		NaiveRule.replace("this.clientTable.restore(clients);", "")
			.isCaughtBy(getClass(), "replicaRestoredFromCheckpointRepliesToEarlierRequest", "S9-SAME-CLIENT-TABLE");
	}

}
