package dev.viewstamped.simulator.scenario.view;

import dev.viewstamped.internal.protocol.message.DoViewChange;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.message.StartView;
import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * D28: which messages change a replica's view. The paper contradicts itself on this
 * point.
 * <p>
 * Our rule: the view only increases, either through a quorum of votes that includes the
 * replica's own, or through a message from a view that a quorum has voted for. A
 * DoViewChange counts only for the view that it names, and only once per member, however
 * often it arrives.
 */
class ViewNumberTests {

	private static final int A = 0;

	private static final int B = 1;

	private static final int C = 2;

	private static final int D = 3;

	private static final int E = 4;

	/**
	 * A commits x with C and D. B lacks x and is about to become primary of view 1. It
	 * receives E's DoViewChange repeatedly, and no other.
	 */
	@Test
	void repeatedDoViewChangeCountsOnce() {
		Story.bootstrapped(5)
			.write()
			.succeeds()
			.drop(A, B, Prepare.class, NewState.class)
			.drop(A, E, Prepare.class, NewState.class)
			.write()
			.succeeds()
			.drop(C, B, DoViewChange.class)
			.drop(D, B, DoViewChange.class)
			.crash(A)
			.eventually("members 1 and 4 are in view 1",
					(cluster) -> cluster.replica(B).report().view() == 1 && cluster.replica(E).report().view() == 1)
			.later(0.8)
			.inspect(B, (report) -> assertThat(report.view()).isEqualTo(1))
			.pass()
			.write()
			.succeeds()
			.restart(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void countingMessagesIsCaught() {
		NaiveRule
			.replace("this.doViewChanges.put(message.header().from(), message)",
					"this.doViewChanges.put((int) this.state.nowNanos(), message)")
			.isCaughtBy(getClass(), "repeatedDoViewChangeCountsOnce", "VIEW-HAS-COMMITTED");
	}

	/**
	 * C sends a DoViewChange for view 1, which fails. C becomes primary of view 2 and
	 * commits x with A. The DoViewChange for view 1, which lacks x, arrives when B is
	 * about to become primary of view 4.
	 */
	@Test
	void doViewChangeForEarlierViewDoesNotCount() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.hold(C, B, DoViewChange.class)
			.drop(A, B, DoViewChange.class)
			.separate(A, B, C)
			.eventuallyHeld(C, B, DoViewChange.class)
			.pass()
			.drop(-1, B, DoViewChange.class)
			.eventuallyNormalIn(2, C)
			.separate(B, A, C)
			.eventuallyNormalIn(2, A)
			.write()
			.succeeds()
			.later(0.2)
			.pass()
			.separate(C, A, B)
			.drop(-1, A, DoViewChange.class)
			.drop(-1, B, DoViewChange.class)
			.eventually("member 1 is the designated primary of view 4",
					(cluster) -> cluster.replica(B).report().view() == 4)
			.release(C, B, DoViewChange.class)
			.later(0.2)
			.inspect(B, (report) -> assertThat(report.view()).isEqualTo(4))
			.converges();
	}

	@Test
	@Tag("mutation")
	void mixingDoViewChangesOfDifferentViewsIsCaught() {
		NaiveRule
			.replace("if (view != this.state.view() || this.state.primary() != this.state.self())",
					"if (this.state.primary() != this.state.self())")
			.isCaughtBy(getClass(), "doViewChangeForEarlierViewDoesNotCount", "VIEW-HAS-COMMITTED");
	}

	/**
	 * The StartView of view 1 arrives again when C is in view 2.
	 */
	@Test
	void viewNeverDecreases() {
		Story.bootstrapped(3)
			.copy(B, A, StartView.class)
			.copy(B, C, StartView.class)
			.write()
			.succeeds()
			.isolate(A)
			.eventuallyNormalIn(1, B, C)
			.heal()
			.eventuallyNormalIn(1, A)
			.write()
			.succeeds()
			.separate(B, A, C)
			.eventuallyNormalIn(2, A, C)
			.write()
			.succeeds()
			.release(StartView.class)
			.later(0.2)
			.inspect(A, (report) -> assertThat(report.view()).isEqualTo(2))
			.write()
			.succeeds()
			.converges();
	}

	/**
	 * The replica state also rejects a lower view, so the mutation removes that safeguard
	 * too.
	 */
	@Test
	@Tag("mutation")
	void adoptingLogOfEarlierViewIsCaught() {
		NaiveRule
			.replace("if (view > this.state.view()) { leaveFor(view); }",
					"if (view != this.state.view()) { leaveFor(view); }")

			.isCaughtBy(getClass(), "viewNeverDecreases", "LOG-VIEW");
	}

}
