package dev.viewstamped.internal.protocol.client;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.client.ScriptedNetwork.Sent;
import dev.viewstamped.internal.protocol.message.GroupFound;
import dev.viewstamped.internal.protocol.message.Refused.Reason;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Routing} if a target is a witness, which refuses every request.
 */
class WitnessRoutingTests {

	private final ClientFixture client = new ClientFixture(3);

	@Test
	void firstRefusalLeadsToThePrimaryWithoutABackOff() {
		this.client.advance(1);
		this.client.network.located().clear();
		this.client.submit("a");
		Sent sent = this.client.network.next();
		refuseAndNamePrimary(sent, 2);
		assertThat(this.client.network.next().target()).isEqualTo(2);
		assertThat(this.client.network.groupLocated()).isEmpty();
	}

	@Test
	void laterQueriesAvoidTheWitness() {
		this.client.query(Consistency.STALE);
		Sent first = this.client.network.next();
		this.client.refuseQuery(first, Reason.NO_PRIMARY);
		this.client.replyToQuery(this.client.awaitSent(), ClientFixture.GROUP);
		this.client.query(Consistency.STALE);
		assertThat(this.client.network.next().target()).isNotEqualTo(first.target());
	}

	@Test
	void witnessIsAskedForTheMembersIfNoTargetIsThePrimary() {
		this.client.network.connect(1, false);
		this.client.network.connect(2, false);
		this.client.advance(1);
		this.client.network.located().clear();
		this.client.submit("a");
		refuseAndNamePrimary(this.client.network.next(), 7);
		assertThat(this.client.network.groupLocated()).as("a backup may have had no primary yet").isEmpty();
		Sent again = this.client.network.next();
		refuseAndNamePrimary(again, 7);
		assertThat(this.client.network.groupLocated()).containsExactly(0);
		this.client.receive(0,
				new GroupFound(again.request().client(), Groups.location(ClientFixture.GROUP, 0, 1, 0, 7, 8), true, 0));
		assertThat(this.client.network.memberId(this.client.awaitSent().target())).isEqualTo(7);
	}

	private void refuseAndNamePrimary(Sent sent, int primary) {
		this.client.refuse(sent, Reason.NO_PRIMARY);
		this.client.advance(1);
		assertThat(this.client.network.located()).containsExactly(sent.target());
		this.client.network.located().clear();
		this.client.locate(sent.target(), sent.request().client(), ClientFixture.GROUP, 0, primary);
		this.client.advance(1);
	}

}
