package dev.viewstamped.internal.status;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Condition.Recovering.Phase;
import dev.viewstamped.internal.protocol.replica.report.QueueReport;
import dev.viewstamped.internal.protocol.replica.report.QuorumReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.ReplicaStatistics;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.report.WriteLimit;
import dev.viewstamped.internal.storage.StorageReport;
import dev.viewstamped.internal.transport.ConnectionReport;
import dev.viewstamped.internal.transport.TransportCounters;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class NodeWatchTests {

	private static final Log logger = LogFactory.getLog(NodeWatchTests.class);

	private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

	private static final Condition RECOVERING = new Condition.Recovering(Phase.PROBING, 0, 2);

	private static final Condition NO_QUORUM = new Condition.NoQuorum(1, 3);

	private final NodeWatch watch = new NodeWatch(logger, SECOND);

	@Test
	void recoveryIsLoggedAsWarningOnlyWhenSlow(CapturedOutput output) {
		this.watch.accept(report(3, RECOVERING), 0);
		this.watch.accept(report(3, RECOVERING), SECOND - 1);
		assertThat(output).doesNotContain("Waiting");
		this.watch.accept(report(3, RECOVERING), SECOND);
		this.watch.accept(report(3, RECOVERING), 10 * SECOND - 1);
		String line = "Member 0 of group 'config': recovering: Waiting for the other members";
		assertThat(lines(output, line)).singleElement().asString().contains("INFO");
		this.watch.accept(report(3, RECOVERING), 10 * SECOND);
		this.watch.accept(report(3, RECOVERING), 99 * SECOND);
		assertThat(lines(output, line)).hasSize(2).last().asString().contains("WARN");
		this.watch.accept(report(3, null), 100 * SECOND);
		this.watch.accept(report(3, null), 101 * SECOND);
		assertThat(lines(output, "Member 0 of group 'config': 'recovering' is resolved")).hasSize(1);
	}

	@Test
	void replicaIsNotCalledNewBeforeItHasReadItsMemberId() {
		ReplicaReport replica = new ReplicaReport(Header.NO_GROUP, -1, Role.NONE, Status.RECOVERING, 0, -1, 0, 0, 0,
				new Configuration(0, List.of(new Member(0, "host0:8080"))), new QuorumReport(1, 1), RECOVERING,
				List.of(), ReplicaStatistics.NONE, true);
		assertThat(NodeWatch.name("config", replica)).isEqualTo("Replica of group 'config'");
	}

	@Test
	void progressIsLoggedOncePerSecond(CapturedOutput output) {
		for (int percent = 0; percent < 100; percent++) {
			this.watch.accept(report(3, new Condition.Recovering(Phase.APPLYING_LOG, percent, 100)),
					percent * SECOND / 10);
		}
		List<String> lines = lines(output, "Member 0 of group 'config': recovering: ");
		assertThat(lines).hasSize(9);
		assertThat(lines.get(0)).contains("op 10 of 100");
		assertThat(lines.get(8)).contains("op 90 of 100").contains("INFO");
		this.watch.accept(report(3, new Condition.Recovering(Phase.APPLYING_LOG, 99, 100)), 300 * SECOND);
		this.watch.accept(report(3, new Condition.Recovering(Phase.APPLYING_LOG, 99, 100)), 400 * SECOND);
		assertThat(lines(output, "op 99 of 100")).hasSize(1);
	}

	@Test
	void growingPeerSilenceIsNotLoggedAsProgress(CapturedOutput output) {
		for (int second = 0; second < 9; second++) {
			Diagnosis shown = new Diagnosis(RECOVERING,
					List.of(new ConnectionReport(1, "b", false, null, second + 1, false)));
			NodeReport report = report(3, RECOVERING);
			this.watch.accept(new NodeReport(report.group(), report.replica(), -1, shown, report.connections(),
					report.counters(), null), second * SECOND);
		}
		assertThat(lines(output, "Unreachable")).hasSize(1);
	}

	@Test
	void endOfConditionIsLoggedDespiteBriefIntermediateCondition(CapturedOutput output) {
		this.watch.accept(report(3, RECOVERING), 0);
		this.watch.accept(report(3, RECOVERING), SECOND);
		this.watch.accept(report(3, NO_QUORUM), SECOND + 1);
		this.watch.accept(report(3, null), SECOND + 2);
		assertThat(lines(output, "'recovering' is resolved")).hasSize(1);
		assertThat(output).doesNotContain("no-quorum");
	}

	@Test
	void overloadIsLoggedOnceAMinute(CapturedOutput output) {
		OverloadWatch overload = new OverloadWatch(LogFactory.getLog(getClass()));
		for (int second = 0; second < 100; second++) {
			overload.accept("Member 0", new QueueReport(9, SECOND, 10L * second), second * SECOND);
		}
		assertThat(lines(output, "is overloaded")).hasSize(2).last().asString().contains("refused 590 requests");
	}

	@Test
	void heldWritesAreLoggedOnceAMinuteWithCauseMemberAndRemedy(CapturedOutput output) {
		OverloadWatch overload = new OverloadWatch(LogFactory.getLog(getClass()));
		WriteLimit limit = new WriteLimit(WriteLimit.Cause.CHECKPOINT, 2, 0);
		for (int second = 0; second < 100; second++) {
			overload.accept("Member 0",
					new QueueReport(9, SECOND, second, limit, Map.of(limit.cause(), second * SECOND)), second * SECOND);
		}
		assertThat(lines(output, "holds writes back (checkpoint)")).hasSize(2);
		assertThat(lines(output, "Member 0")).hasSize(4)
			.allSatisfy((line) -> assertThat(line).contains("Member 2 has a full log", "more CPU"));
	}

	@Test
	void laterAdviceForALostQuorumIsAWarning(CapturedOutput output) {
		this.watch.accept(report(3, NO_QUORUM), 0);
		this.watch.accept(report(3, NO_QUORUM), 2 * SECOND);
		this.watch.accept(report(3, new Condition.NoQuorum(1, 3, true, List.of(1, 2))), 5 * SECOND);
		assertThat(lines(output, "gone for good")).singleElement().asString().contains("WARN");
	}

	@Test
	void conditionThatAnotherReplacesIsNotResolved(CapturedOutput output) {
		this.watch.accept(report(3, RECOVERING), 0);
		this.watch.accept(report(3, RECOVERING), SECOND);
		this.watch.accept(report(3, NO_QUORUM), SECOND + 1);
		this.watch.accept(report(3, NO_QUORUM), 3 * SECOND);
		assertThat(lines(output, "Member 0 of group 'config': no-quorum: Waiting for 1 more")).singleElement()
			.asString()
			.contains("WARN");
		this.watch.accept(report(3, null), 4 * SECOND);
		assertThat(lines(output, "'no-quorum' is resolved")).hasSize(1);
		assertThat(lines(output, "'recovering' is resolved")).isEmpty();
	}

	@Test
	void shortConditionIsNotLogged(CapturedOutput output) {
		this.watch.accept(report(3, NO_QUORUM), 0);
		this.watch.accept(report(3, null), SECOND - 1);
		assertThat(output).doesNotContain("no-quorum");
	}

	@Test
	void clientIsIdentifiedInLog(CapturedOutput output) {
		this.watch.accept(client("connection refused", 0), 0);
		this.watch.accept(client("connection refused", 0), SECOND);
		assertThat(output).contains("Client of group 'config': no-quorum: Waiting for a primary");
	}

	@Test
	void clientLogsEachNewConnectionProblem(CapturedOutput output) {
		this.watch.accept(client("connection refused", 0), 0);
		this.watch.accept(client("connection refused", 0), SECOND);
		for (int second = 2; second < 9; second++) {
			this.watch.accept(client(null, second), second * SECOND);
		}
		assertThat(lines(output, "Client of group 'config': no-quorum: ")).hasSize(2);
		assertThat(output).contains("a:1 (connection refused)", "a:1 (no answer for 2 s)");
	}

	private static NodeReport client(@Nullable String failure, long silentSeconds) {
		return new NodeReport("config", null, -1,
				new Diagnosis(new Condition.NoPrimary(-1),
						List.of(new ConnectionReport(-1, "a:1", false, failure, silentSeconds, false))),
				List.of(), new TransportCounters(0, 0, 0, 0), null);
	}

	@Test
	void firstLineDescribesWhenDataIsLost(CapturedOutput output) {
		new NodeWatch(logger, SECOND).accept(report(1, null), 0);
		assertThat(output).contains("Member 0 of 1 in group 'config' keeps its state in memory only. "
				+ "The data is lost when this process stops");
		new NodeWatch(logger, SECOND).accept(report(2, null), 0);
		assertThat(output).contains("The group stops if one member does");
		new NodeWatch(logger, SECOND).accept(report(3, null), 0);
		assertThat(output).contains("No data is lost as long as at most 1 of 3 members are down");
	}

	@Test
	void firstLineNamesStorageDirectory(CapturedOutput output) {
		NodeReport report = report(3, null);
		StorageReport storage = StorageReport.closed("/data");
		new NodeWatch(logger, SECOND).accept(new NodeReport(report.group(), report.replica(), -1, null,
				report.connections(), report.counters(), storage), 0);
		assertThat(output).contains("Member 0 of 3 in group 'config' keeps its state on disk in /data. The data "
				+ "survives an outage of all members and the loss of up to 1 of their directories at a time");
	}

	@Test
	void bootstrapIsLoggedWithMemberId(CapturedOutput output) {
		this.watch.accept(report(3, null), 0);
		assertThat(output).contains("Member 0 of group 'config': Formed a new, empty group "
				+ "00000000000000070000000000000007 because none of the members [0, 1, 2] had any state");
	}

	private static List<String> lines(CapturedOutput output, String text) {
		return output.getAll().lines().filter((line) -> line.contains(text)).toList();
	}

	private static NodeReport report(int size, @Nullable Condition condition) {
		Member[] members = new Member[size];
		for (int memberId = 0; memberId < size; memberId++) {
			members[memberId] = new Member(memberId, "host" + memberId + ":8080");
		}
		Configuration configuration = new Configuration(0, List.of(members));
		boolean normal = condition == null;
		UUID groupId = normal ? new UUID(7, 7) : Header.NO_GROUP;
		// As in the report before the start, the quorum has all members
		ReplicaReport replica = new ReplicaReport(groupId, 0, Role.NONE, normal ? Status.NORMAL : Status.RECOVERING, 0,
				-1, 0, 0, 0, configuration, new QuorumReport(size, size), condition, List.of(), ReplicaStatistics.NONE,
				true);
		return new NodeReport("config", replica, -1, (condition != null) ? new Diagnosis(condition) : null, List.of(),
				new TransportCounters(0, 0, 0, 0), null);
	}

}
