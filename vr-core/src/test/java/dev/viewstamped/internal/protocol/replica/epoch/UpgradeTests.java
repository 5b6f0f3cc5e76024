package dev.viewstamped.internal.protocol.replica.epoch;

import java.util.Objects;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.ChangingGroup;
import dev.viewstamped.internal.protocol.replica.options.UpgradeOptions;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.UpgradeReport;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests how an upgrade is reported to operators and how they trigger it.
 */
class UpgradeTests {

	private static final Versions NEWER = new Versions(Versions.OLDEST_PROTOCOL, 1);

	private final ChangingGroup group = ChangingGroup.ofThree();

	@Test
	void reportNamesMemberThatBlocksUpgrade() {
		replace(UpgradeOptions.NEVER, 1, 2);
		this.group.run(ChangingGroup.TIMEOUT_NANOS);
		assertThat(upgrade(0).waitingFor()).isEqualTo("member 0 at h0:1 runs a release that only supports up to "
				+ "protocol 1. Other replicas support protocol 1 and application level 1");
		assertThat(requestUpgrade(0).message())
			.isEqualTo("The group remains on protocol 1: member 0 at h0:1 runs a release "
					+ "that only supports up to protocol 1. Other replicas support protocol 1 and application level 1. "
					+ "Upgrade the outdated replicas and retry the request.");
		OperatorReply reply = requestUpgrade(1);
		assertThat(reply.outcome()).isEqualTo(Outcome.INVALID);
		assertThat(reply.message()).isEqualTo(requestUpgrade(0).message());
	}

	@Test
	void manualUpgradeWaitsForOperator() {
		replace(UpgradeOptions.NEVER, 1, 2, 0);
		this.group.run(20 * ChangingGroup.TIMEOUT_NANOS);
		int primary = this.group.primary();
		assertThat(upgrade(primary)).isEqualTo(new UpgradeReport(new Build(NEWER, ""), NEWER,
				"an operator to upgrade the group to protocol 1 and application level 1 (finalize the upgrade)"));
		OperatorReply reply = requestUpgrade(0);
		assertThat(reply.outcome()).isEqualTo(Outcome.ACCEPTED);
		assertThat(reply.message()).isEqualTo("The group has agreed on protocol 1 and application level 1.");
		assertThat(upgrade(primary)).isEqualTo(new UpgradeReport(new Build(NEWER, ""), NEWER, null));
		assertThat(requestUpgrade(0).message()).isEqualTo(reply.message());
	}

	@Test
	void reportShowsRemainingSoakTime() {
		replace(600_000_000_000L, 1, 2, 0);
		this.group.run(30_000_000_000L);
		assertThat(upgrade(this.group.primary()).waitingFor()).isEqualTo("9 min to pass before the group upgrades "
				+ "to protocol 1 and application level 1; until then, any replica can be rolled back to the "
				+ "previous release");
	}

	@Test
	void rejectionNamesUnreachableMember() {
		replace(UpgradeOptions.NEVER, 1, 2, 0);
		this.group.isolate(0);
		this.group.run(2 * ChangingGroup.TIMEOUT_NANOS);
		OperatorReply reply = requestUpgrade(1);
		assertThat(reply.outcome()).isEqualTo(Outcome.INVALID);
		assertThat(reply.message()).isEqualTo("There is no contact with member 0 at h0:1. "
				+ "After the upgrade, a replica with an older release cannot rejoin. "
				+ "Check that all replicas are running and retry the request.");
	}

	@Test
	void upgradeWaitsForStoppingMember() {
		replace(3 * ChangingGroup.TIMEOUT_NANOS, 1, 2, 0);
		this.group.replica(0).announce(Lifecycle.STOPPING);
		this.group.run(10 * ChangingGroup.TIMEOUT_NANOS);
		assertThat(this.group.report(1).membership().versions()).isEqualTo(Versions.FIRST);
		replace(0, 0);
		this.group.runUntil(() -> this.group.report(0).membership().versions().equals(NEWER));
	}

	@Test
	void memberRestartResetsSoakTime() {
		long soakNanos = 10 * ChangingGroup.TIMEOUT_NANOS;
		replace(soakNanos, 1, 2, 0);
		for (int i = 0; i < 5; i++) {
			this.group.run(soakNanos / 2);
			replace(soakNanos, 0);
		}
		assertThat(this.group.report(1).membership().versions()).isEqualTo(Versions.FIRST);
		this.group.runUntil(() -> this.group.report(0).membership().versions().equals(NEWER));
	}

	@Test
	void processWithLowerApplicationLevelStopsAsOutdated() {
		replace(0, 1, 2, 0);
		this.group.runUntil(() -> this.group.report(0).membership().versions().equals(NEWER));
		this.group.write(3);
		this.group.begin(2, new UpgradeOptions(new Build(new Versions(Versions.OLDEST_PROTOCOL, 0), ""), 0));
		this.group.runUntil(() -> this.group.report(2).status() == Status.STOPPED);
		Condition condition = Objects.requireNonNull(this.group.report(2).condition());
		assertThat(condition.code()).isEqualTo(Code.OUTDATED);
		assertThat(ConditionMessages.of(condition)).contains("the group uses protocol 1 and application level 1",
				"supports only protocol 1.");
	}

	private void replace(long soakNanos, int... members) {
		for (int member : members) {
			this.group.begin(member, new UpgradeOptions(new Build(NEWER, ""), soakNanos));
			this.group.runUntil(() -> this.group.isNormal(member) && this.group.hasCaughtUp(member));
		}
	}

	private UpgradeReport upgrade(int member) {
		return this.group.report(member).membership().upgrade();
	}

	private OperatorReply requestUpgrade(int via) {
		return this.group.command(via, OperatorCommand.UPGRADE);
	}

}
