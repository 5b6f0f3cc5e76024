package dev.viewstamped.internal.protocol.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.replica.ChangingGroup.addresses;
import static org.assertj.core.api.Assertions.assertThat;

class RefusedReconfigurationTests {

	private static final List<String> FIVE = addresses(0, 1, 2, 3, 4);

	private final ChangingGroup group = ChangingGroup.ofThree();

	@Test
	void requestForAnotherEpochIsAConflict() {
		OperatorReply reply = this.group.change(0, 1, addresses(0, 1));
		assertThat(reply.outcome()).isEqualTo(Outcome.CONFLICT);
		assertThat(reply.message()).isEqualTo("The group is in epoch 0, but the request expects epoch 1. "
				+ "The current members are h0:1,h1:1,h2:1. If you still want to change them, retry "
				+ "with the current epoch.");
	}

	@Test
	void malformedMemberListIsInvalid() {
		assertInvalid(addresses(0, 1), "A group needs at least 3 members to tolerate a failure, but the request "
				+ "lists 2: h0:1,h1:1. List all members of the new group, including those that remain.");
		assertInvalid(addresses(0, 1, 2, 2), "The address h2:1 is listed more than once. List each member once.");
		assertInvalid(List.of("h0:1", "h1:1", "h2"),
				"'h2' is not a valid member address. Use host:port, such as 'localhost:8080'.");
		assertInvalid(addresses(2, 1, 0),
				"The members of epoch 0 are already h2:1,h1:1,h0:1, so there is nothing to change.");
		List<String> many = new ArrayList<>();
		for (int i = 0; i < 32; i++) {
			many.add("h" + i + ":1");
		}
		assertInvalid(many, "A group can have at most 31 members, but the request lists 32.");
	}

	@Test
	void unknownAddressIsInvalidAndSuggestsRemedy() {
		assertInvalid(addresses(0, 1, 9), "No member or standby is known at h9:1; there are no standbys. "
				+ "Start a replica there that joins h0:1,h1:1,h2:1 and retry once it is a standby.");
		this.group.warmStandbys(3);
		assertInvalid(addresses(0, 1, 9), "No member or standby is known at h9:1; the standbys are at h3:1. "
				+ "Start a replica there that joins h0:1,h1:1,h2:1 and retry once it is a standby.");
	}

	@Test
	void changeWithUnreachableStandbyIsInvalidAfterTimeout() {
		this.group.warmStandbys(3);
		this.group.crash(3);
		this.group.run(2 * ChangingGroup.TIMEOUT_NANOS);
		long startNanos = this.group.nowNanos();
		long number = this.group.submitChange(0, 0, addresses(0, 1, 2, 3));
		assertThat(this.group.report(0).membership().change().phase()).isEqualTo(Phase.WARMING);
		assertThat(this.group.report(0).membership().change().waitingFor())
			.isEqualTo("the standby at h3:1, which is not responding");
		OperatorReply reply = this.group.await(number);
		assertThat(reply.outcome()).isEqualTo(Outcome.INVALID);
		assertThat(reply.message()).isEqualTo("There is no contact with the standby at h3:1. "
				+ "Check that it is running and connected to the members, then retry the request.");
		assertThat(this.group.nowNanos() - startNanos).isGreaterThan(2 * ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.report(0).membership().change().phase()).isEqualTo(Phase.NONE);
	}

	@Test
	void primaryPauseDoesNotAbortWarmUp() {
		this.group.warmStandbys(3);
		this.group.deliverOnly((from, to, message) -> from != 3 || !(message instanceof PrepareOk));
		this.group.write(ChangingGroup.MAX_IN_FLIGHT + 10);
		long number = this.group.submitChange(0, 0, addresses(0, 1, 2, 3));
		this.group.run(3 * ChangingGroup.TIMEOUT_NANOS);
		this.group.replica(0).onLongPause();
		this.group.replica(0).flush();
		this.group.heal();
		assertThat(this.group.await(number).outcome()).isEqualTo(Outcome.ACCEPTED);
	}

	@Test
	void newGroupWithoutReachableQuorumIsInvalid() {
		this.group.warmStandbys(3, 4);
		this.group.complete(0, FIVE);
		this.group.crash(3);
		this.group.crash(4);
		this.group.run(2 * ChangingGroup.TIMEOUT_NANOS);
		OperatorReply reply = this.group.change(0, 1, addresses(0, 3, 4));
		assertThat(reply.outcome()).isEqualTo(Outcome.INVALID);
		assertThat(reply.message()).isEqualTo("Only 1 of the 3 members of the new group are reachable, but 2 are "
				+ "required. There is no contact with h3:1,h4:1. Check that those replicas are running and "
				+ "reachable, or choose other members.");
	}

	@Test
	void changeIsInvalidWhenNewMemberDoesNotCatchUp() {
		this.group.warmStandbys(3);
		this.group.deliverOnly((from, to, message) -> from != 3 || !(message instanceof PrepareOk));
		this.group.write(ChangingGroup.MAX_IN_FLIGHT + 10);
		long startNanos = this.group.nowNanos();
		OperatorReply reply = this.group.change(0, 0, addresses(0, 1, 2, 3));
		assertThat(reply.outcome()).isEqualTo(Outcome.INVALID);
		assertThat(reply.message()).startsWith("These standbys are behind and are not catching up: h3:1 (")
			.endsWith(" ops). Wait until they report that they are up to date, or find out what slows them down, then "
					+ "retry the request.");
		assertThat(this.group.nowNanos() - startNanos).isGreaterThan(10 * ChangingGroup.TIMEOUT_NANOS);
		this.group.write(1);
	}

	@Test
	void onlyDifferentChangeConflictsDuringWarmUp() {
		this.group.warmStandbys(3, 4);
		this.group.deliverOnly((from, to, message) -> from != 3 || !(message instanceof PrepareOk));
		this.group.write(ChangingGroup.MAX_IN_FLIGHT + 10);
		long number = this.group.submitChange(0, 0, addresses(0, 1, 2, 3));
		OperatorReply other = this.group.change(1, 0, FIVE);
		assertThat(other.outcome()).isEqualTo(Outcome.CONFLICT);
		assertThat(other.message()).isEqualTo("A reconfiguration to the members h0:1,h1:1,h2:1,h3:1 is in progress: "
				+ "the new members are fetching the state. Wait until it completes or fails.");
		long again = this.group.submitChange(0, 0, addresses(3, 2, 1, 0));
		this.group.heal();
		assertThat(this.group.await(number).outcome()).isEqualTo(Outcome.ACCEPTED);
		assertThat(this.group.await(again).opNumber()).isEqualTo(this.group.await(number).opNumber());
	}

	@Test
	void changeWithoutPrimaryReturnsNoPrimary() {
		this.group.crash(1);
		this.group.crash(2);
		this.group.run(3 * ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.change(0, 0, FIVE).outcome()).isEqualTo(Outcome.NO_PRIMARY);
	}

	private void assertInvalid(Collection<String> members, String message) {
		OperatorReply reply = this.group.change(0, 0, members);
		assertThat(reply.outcome()).isEqualTo(Outcome.INVALID);
		assertThat(reply.message()).isEqualTo(message);
		assertThat(reply.opNumber()).isZero();
	}

}
