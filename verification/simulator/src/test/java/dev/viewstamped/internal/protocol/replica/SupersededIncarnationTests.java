package dev.viewstamped.internal.protocol.replica;

import java.util.UUID;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.simulator.naive.NaiveRule;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.replica.DirectGroup.TIMEOUT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for two processes of the same member, where the earlier one resumes after the
 * later one has recovered.
 */
class SupersededIncarnationTests {

	private static final int EARLIER_PROCESS = 3;

	private final DirectGroup group = new DirectGroup();

	@Test
	void supersededIncarnationStopsWhenItResumes() {
		this.group.start(0);
		this.group.start(1);
		Replica earlier = this.group.start(2);
		this.group.run(5 * TIMEOUT_NANOS);
		assertThat(earlier.report().available()).isTrue();
		this.group.pause(earlier);
		Replica later = this.group.start(2);
		this.group.run(5 * TIMEOUT_NANOS);
		assertThat(later.report().available()).isTrue();

		this.group.pause(later);
		this.group.routeTo(2, EARLIER_PROCESS);
		this.group.resume(earlier);
		this.group.run(TIMEOUT_NANOS);

		assertThat(earlier.report().condition()).as("the reason it stopped").satisfies((condition) -> {
			assertThat(condition).isNotNull();
			assertThat(condition.code()).isEqualTo(Code.SUPERSEDED);
		});
		assertThat(this.group.at(0).report().available()).isTrue();
	}

	/**
	 * A superseded incarnation must not commit entries. If it did, it would count itself
	 * and the primary as a quorum in a group of three, and reply to clients.
	 */
	@Test
	void supersededIncarnationThatOnlyReceivesCommitsNothing() {
		this.group.start(0);
		this.group.start(1);
		Replica earlier = this.group.start(2);
		this.group.run(5 * TIMEOUT_NANOS);
		this.group.pause(earlier);
		this.group.start(2);
		this.group.run(5 * TIMEOUT_NANOS);

		this.group.resume(earlier);
		UUID client = new UUID(5, 5);
		this.group.at(0)
			.onClientMessage(1, new Request(Header.NO_GROUP, client, 0, 0, 0, 1, Operation.REGISTER, new byte[0]));
		this.group.run(TIMEOUT_NANOS / 2);

		assertThat(this.group.at(0).report().commitNumber()).isEqualTo(1);
		assertThat(earlier.report().commitNumber()).as("its commit-number").isZero();
	}

	@Test
	@Tag("mutation")
	void committingAsSupersededIncarnationIsCaught() {
		NaiveRule
			.replace("row(Prepare.class, ACTIVE, MEMBERS, ITS_VIEW, (m) -> m.crashVector(),",
					"row(Prepare.class, ACTIVE, MEMBERS, ITS_VIEW, null,")
			.and("row(Commit.class, ACTIVE, MEMBERS, ITS_VIEW, (m) -> m.crashVector(),",
					"row(Commit.class, ACTIVE, MEMBERS, ITS_VIEW, null,")
			.isCaughtBy(getClass(), "supersededIncarnationThatOnlyReceivesCommitsNothing", "its commit-number");
	}

	@Test
	@Tag("mutation")
	void continuingAsSupersededIncarnationIsCaught() {
		NaiveRule.replace("else { this.state.stop(new Condition.Superseded(this.state.self())); }", "")
			.isCaughtBy(getClass(), "supersededIncarnationStopsWhenItResumes", "the reason it stopped");
	}

}
