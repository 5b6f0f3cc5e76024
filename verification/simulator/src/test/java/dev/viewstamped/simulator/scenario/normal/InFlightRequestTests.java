package dev.viewstamped.simulator.scenario.normal;

import dev.viewstamped.internal.protocol.message.Forward;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D22: the paper updates the client table when a request is appended, and does not say
 * what happens when a view change drops that entry or brings in another.
 * <p>
 * Our rule: the table changes only when an entry is applied. The requests in flight are
 * rebuilt from the tail of the log whenever the replica enters normal status in a view.
 */
class InFlightRequestTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final NaiveRule NOT_REBUILT = NaiveRule
		.replace("this.inFlight.rebuild(this.state.log(), this.appliedNumber);", "");

	/**
	 * An isolated primary appends a request, which a view change later removes from its
	 * log. The client retries the request when that member is primary of a later view.
	 */
	@Test
	void requestDroppedByViewChangeIsAcceptedAgain() {
		Story.bootstrapped(3)
			.writeAt(A)
			.succeeds()
			.drop(A, B, Forward.class)
			.drop(A, C, Forward.class)
			.isolate(A)
			.writeAt(A)
			.later(0.1)
			.inspect(A, (report) -> assertThat(report.opNumber()).isEqualTo(3))
			.eventuallyPrimary(B)
			.heal()
			.eventuallyNormalIn(1, A)
			.inspect(A, (report) -> assertThat(report.opNumber()).isEqualTo(2))
			.crash(B)
			.restart(B)
			.eventuallyPrimary(C)
			.eventuallyNormalIn(2, A, B)
			.crash(C)
			.restart(C)
			.eventuallyPrimary(A)
			.eventuallyNormalIn(3, A)
			.succeeds()
			.converges();
	}

	/**
	 * The client gets no reply and times out. No simulator check can detect that the
	 * timeout was unnecessary.
	 */
	@Test
	@Tag("mutation")
	void rememberingDroppedRequestIsCaught() {
		NOT_REBUILT.isCaughtBy(getClass(), "requestDroppedByViewChangeIsAcceptedAgain", "should be [OK]");
	}

	/**
	 * A appends x and replicates it to B, which starts view 1 with x but cannot commit it
	 * immediately. The client then retries for the first time since A crashed.
	 */
	@Test
	void inheritedRequestIsNotAppendedAgain() {
		Story story = Story.bootstrappedWithLateCommits(3)
			.write()
			.succeeds()
			.later(2)
			.drop(-1, A, PrepareOk.class)
			.write()
			.later(0.1)
			.inspect(B, (report) -> assertThat(report.opNumber()).isEqualTo(4))
			.drop(-1, B, PrepareOk.class)
			.drop(Story.CLIENT, B)
			.drop(Story.CLIENT, C)
			.crash(A)
			.eventuallyPrimary(B)
			.pass()
			.drop(-1, B, PrepareOk.class)
			.later(0.9)
			.pending()
			.pass()
			.succeeds()
			.restart(A)
			.converges();
		assertThat(story.appliedCommands()).isEqualTo(2);
	}

	@Test
	@Tag("mutation")
	void forgettingInheritedRequestIsCaught() {
		NOT_REBUILT.isCaughtBy(getClass(), "inheritedRequestIsNotAppendedAgain", "EXACTLY-ONCE");
	}

}
