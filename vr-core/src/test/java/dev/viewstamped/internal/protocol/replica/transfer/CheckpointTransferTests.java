package dev.viewstamped.internal.protocol.replica.transfer;

import java.nio.ByteBuffer;
import java.util.List;

import dev.viewstamped.ConditionMessages;
import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.message.Prepare;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.replica.CheckpointedGroup;
import dev.viewstamped.internal.protocol.replica.TickedProcesses;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.replica.TickedProcesses.TIMEOUT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a replica that needs entries that the other replicas have already truncated.
 */
class CheckpointTransferTests {

	private static final int KEYS = 1000;

	/** The time to send a request, receive the response and verify its pages. */
	private static final long ROUND_TRIP_NANOS = 20_000_000;

	private CheckpointedGroup group = new CheckpointedGroup(3, 4096).bootstrapped();

	@Test
	void backupBehindTruncatedLogFetchesCheckpointAndSuffix() {
		this.group.isolate(2);
		this.group.write(205, KEYS);
		assertThat(this.group.report(0).statistics().firstOpNumber()).as("the start of the log was truncated")
			.isGreaterThan(100);
		this.group.heal();

		this.group.runUntil(() -> this.group.hasCaughtUp(2));

		this.group.assertSameState(2, 0);
		assertThat(this.group.report(2).view()).isZero();
		assertThat(this.group.service(2).restored()).isEqualTo(1);
		assertThat(this.group.sources()).as("avoids load on the primary").containsExactly(1);
		assertThat(this.group.report(2).statistics().transfer()).isNull();
		assertThat(this.group.report(2).statistics().transferredBytes()).isEqualTo(this.group.pageBytesTo(2))
			.isPositive();
		assertThat(this.group.report(2).statistics().transferredPages()).isPositive();
		assertThat(this.group.report(0).statistics().transferredBytes()).isZero();
		this.group.write(50, KEYS);
		this.group.runUntil(() -> this.group.hasCaughtUp(2));
		this.group.assertSameState(2, 0);
	}

	@Test
	void onlyPagesThatDifferAreFetched() {
		this.group.write(2 * KEYS, KEYS);
		this.group.runUntil(() -> this.group.hasCaughtUp(2));
		this.group.isolate(2);
		this.group.write(200, 3);
		this.group.heal();

		this.group.runUntil(() -> this.group.hasCaughtUp(2));

		this.group.assertSameState(2, 0);
		assertThat(this.group.service(2).restored()).isEqualTo(1);
		assertThat(this.group.pageBytesTo(2)).isLessThan(KEYS * 100 / 5);
	}

	@Test
	void emptyReplicaRecoversWithACheckpoint() {
		this.group.write(KEYS, KEYS);
		this.group.crash(2);
		this.group.write(10, KEYS);
		this.group.start(2);

		this.group.runUntil(() -> this.group.hasCaughtUp(2));

		this.group.assertSameState(2, 0);
		assertThat(this.group.pageBytesTo(2)).isGreaterThan(KEYS * 100);
	}

	@Test
	void replicaWhoseHeapIsTooSmallFetchesNothingAndLowersNoQuota() {
		this.group.write(KEYS, KEYS);
		this.group.crash(2);
		this.group.start(2, KEYS * 40, KEYS * 50);
		this.group.write(100, KEYS);
		this.group.runUntil(() -> this.group.report(2).status() != Status.RECOVERING);
		assertThat(this.group.report(2).condition()).isEqualTo(new Condition.HeapTooSmall("Too small"));
		assertThat(this.group.pageBytesTo(2)).isZero();
		assertThat(this.group.report(0).statistics().quota().quotaBytes()).isEqualTo(Long.MAX_VALUE);
	}

	@Test
	void replicaThatCanLoadTheStateSetsTheQuota() {
		this.group.write(KEYS, KEYS);
		this.group.crash(2);
		this.group.start(2, KEYS * 40, KEYS * 500);
		this.group.runUntil(() -> this.group.report(0).statistics().quota().quotaBytes() == KEYS * 40);
		assertThat(this.group.isNormal(2)).as("it has recovered before its quota counts").isTrue();
		assertThat(this.group.report(0).statistics().quota().source())
			.isEqualTo(new QuotaSource(2, QuotaSource.Reason.HEAP));
	}

	@Test
	void replicaRecoversUnderLoad() {
		this.group = new CheckpointedGroup(3, 400).bootstrapped();
		assertThat(recoverUnderLoad()).as("checkpoints: the log after them was retained").isEqualTo(1);
	}

	@Test
	void replicaRecoversWhenLogSuffixCannotBeRetained() {
		this.group = new CheckpointedGroup(3, 400, 0, 10_000).bootstrapped();
		assertThat(recoverUnderLoad()).isGreaterThan(1);
		assertThat(this.group.pageBytesTo(2)).as("bytes").isLessThan(2 * KEYS * 150);
	}

	private long recoverUnderLoad() {
		this.group.write(KEYS, KEYS);
		this.group.crash(2);
		this.group.start(2);
		int concurrentWrites = 0;
		while (!this.group.isNormal(2) && concurrentWrites < 5000) {
			this.group.write(1, KEYS);
			concurrentWrites++;
		}
		assertThat(this.group.isNormal(2)).isTrue();
		assertThat(concurrentWrites).as("commands in the meantime").isGreaterThan(3 * CheckpointedGroup.INTERVAL_OPS);
		long requested = checkpointsRequestedBy(2);
		this.group.runUntil(() -> this.group.hasCaughtUp(2));
		this.group.assertSameState(2, 0);
		return requested;
	}

	@Test
	void noPageIsFetchedTwice() {
		this.group.isolate(2);
		this.group.write(KEYS, KEYS);
		this.group.heal();
		this.group.runUntil(() -> this.group.hasCaughtUp(2));
		assertThat(pageRequests()).isGreaterThan(20);
		assertThat(this.group.pageBytesTo(2)).isEqualTo(distinctPageBytesTo(2));
	}

	/**
	 * The first source is slow for a while, so the replica requests the same pages from
	 * another source, and eventually both respond.
	 */
	@Test
	void lateResponsesDoNotTriggerExtraRequests() {
		useSmallResponses();
		this.group.isolate(2);
		this.group.write(KEYS, KEYS);
		this.group.heal();
		this.group.runUntil(() -> this.group.pageBytesTo(2) > KEYS * 30);
		this.group.delay((from, to, message) -> from == 1 && message instanceof NewPages);
		this.group.runUntil(() -> this.group.sources().size() > 1);
		this.group.delivered.clear();
		this.group.deliverDelayed();
		this.group.runUntil(() -> this.group.hasCaughtUp(2));
		assertThat(this.group.delivered.stream()
			.map(TickedProcesses.Sent::message)
			.filter(GetPages.class::isInstance)
			.map(GetPages.class::cast)
			.map((request) -> List.of(request.pages(), request.offset()))).isNotEmpty().doesNotHaveDuplicates();
		this.group.assertSameState(2, 0);
	}

	@Test
	void primaryRetainsLogWhileBackupFetchesCheckpointElsewhere() {
		this.group = new CheckpointedGroup(3, 256).bootstrapped();
		this.group.isolate(2);
		this.group.write(KEYS, KEYS);
		this.group.heal();
		this.group.runUntil(() -> this.group.pageBytesTo(2) > 0);

		int concurrentWrites = 0;
		while (this.group.service(2).restored() == 0) {
			this.group.write(1, KEYS);
			this.group.run(ROUND_TRIP_NANOS / 2);
			concurrentWrites++;
		}

		assertThat(this.group.sources()).as("avoids load on the primary").containsExactly(1);
		assertThat(concurrentWrites).as("commands in the meantime").isGreaterThan(3 * CheckpointedGroup.INTERVAL_OPS);
		this.group.runUntil(() -> this.group.hasCaughtUp(2));
		assertThat(checkpointsRequestedBy(2)).isEqualTo(1);
		this.group.assertSameState(2, 0);
	}

	private long pageRequests() {
		return this.group.delivered.stream().filter((sent) -> sent.message() instanceof GetPages).count();
	}

	private long distinctPageBytesTo(int member) {
		return this.group.delivered.stream()
			.filter((sent) -> sent.to() == member && sent.message() instanceof NewPages)
			.flatMap((sent) -> ((NewPages) sent.message()).pages().stream())
			.map(ByteBuffer::wrap)
			.distinct()
			.mapToLong(ByteBuffer::remaining)
			.sum();
	}

	@Test
	void lostResponseIsRetriedWithSameSource() {
		useSmallResponses();
		this.group.isolate(2);
		this.group.write(KEYS, KEYS);
		this.group.heal();
		this.group.runUntil(() -> this.group.pageBytesTo(2) > KEYS * 30);
		this.group.deliverOnly((from, to, message) -> !(message instanceof NewPages));
		this.group.run(ROUND_TRIP_NANOS);
		this.group.heal();

		this.group.runUntil(() -> this.group.hasCaughtUp(2));

		this.group.assertSameState(2, 0);
		assertThat(this.group.sources()).containsExactly(1);
		assertThat(this.group.pageBytesTo(2)).isEqualTo(distinctPageBytesTo(2));
	}

	@Test
	void sourceThatFailsIsReplaced() {
		useSmallResponses();
		this.group.isolate(2);
		this.group.write(KEYS, KEYS);
		this.group.heal();
		this.group.runUntil(() -> this.group.pageBytesTo(2) > KEYS * 30);
		assertThat(this.group.report(2).condition()).satisfies((condition) -> {
			assertThat(condition).isNotNull();
			assertThat(condition.code()).isEqualTo(Code.STATE_TRANSFER);
			assertThat(ConditionMessages.of(condition))
				.matches("Fetching the state of op \\d+ from member 1: \\d+ %, 0\\.\\d MB");
		});

		this.group.crash(1);
		this.group.runUntil(() -> this.group.hasCaughtUp(2));

		this.group.assertSameState(2, 0);
		assertThat(this.group.sources()).containsExactly(1, 0);
		assertThat(this.group.pageBytesTo(2)).isLessThan(KEYS * 160);
	}

	/**
	 * Member 1 is in contact and supplies the checkpoint, but lacks the last entries.
	 */
	@Test
	void sourceWithoutFurtherEntriesIsReplacedWithoutATimeout() {
		this.group = new CheckpointedGroup(5, 4096).bootstrapped();
		this.group.write(3 * CheckpointedGroup.INTERVAL_OPS, KEYS);
		this.group.runUntil(() -> this.group.hasCaughtUp(1));
		this.group.crash(4);
		this.group.deliverOnly(
				(from, to, message) -> to != 1 || !(message instanceof Prepare || message instanceof NewState));
		this.group.write(3, KEYS);
		this.group.start(4);

		this.group.runUntil(() -> this.group.hasCaughtUp(4));

		this.group.assertSameState(4, 0);
		assertThat(this.group.sources()).containsExactly(1);
		assertThat(this.group.delivered)
			.filteredOn(
					(sent) -> sent.to() == 4 && sent.message() instanceof NewState state && state.entries().isEmpty())
			.extracting(TickedProcesses.Sent::from)
			.as("senders of responses without entries")
			.containsExactly(1);
	}

	@Test
	void discardedCheckpointIsReplacedByLaterOne() {
		useSmallResponses();
		this.group.isolate(2);
		this.group.write(KEYS, KEYS);
		this.group.heal();
		this.group.runUntil(() -> this.group.pageBytesTo(2) > KEYS * 30);
		this.group.isolate(2);
		this.group.run(6 * TIMEOUT_NANOS);
		this.group.write(3 * CheckpointedGroup.INTERVAL_OPS, 30);
		this.group.run(TIMEOUT_NANOS);
		this.group.heal();

		this.group.runUntil(() -> this.group.hasCaughtUp(2));

		this.group.assertSameState(2, 0);
		assertThat(this.group.service(2).restored()).isEqualTo(1);
		assertThat(checkpointsRequestedBy(2)).isEqualTo(2);
		assertThat(this.group.pageBytesTo(2)).as("pages already received are reused").isLessThan(KEYS * 180);
	}

	@Test
	void checkpointIsRetainedDuringTransfer() {
		useSmallResponses();
		this.group.isolate(2);
		this.group.write(KEYS, KEYS);
		this.group.heal();
		this.group.runUntil(() -> this.group.pageBytesTo(2) > KEYS * 30);
		this.group.deliverOnly((from, to, message) -> !(message instanceof NewCheckpoint));
		this.group.write(6 * CheckpointedGroup.INTERVAL_OPS, KEYS);
		this.group.runUntil(() -> this.group.service(2).restored() == 1);
		assertThat(checkpointsRequestedBy(2)).isEqualTo(1);
		this.group.heal();
		this.group.runUntil(() -> this.group.hasCaughtUp(2));
		this.group.assertSameState(2, 0);
	}

	@Test
	void fetchedPagesSurviveViewChange() {
		useSmallResponses();
		this.group.isolate(2);
		this.group.write(KEYS, KEYS);
		this.group.heal();
		this.group.runUntil(() -> this.group.pageBytesTo(2) > KEYS * 30);

		this.group.crash(0);
		this.group.runUntil(() -> this.group.isNormal(1) && this.group.report(1).role() == Role.PRIMARY
				&& this.group.hasCaughtUp(2));

		assertThat(this.group.report(2).view()).isEqualTo(1);
		this.group.assertSameState(2, 1);
		assertThat(this.group.pageBytesTo(2)).isLessThan(KEYS * 160);
	}

	@Test
	void primaryCandidateThatIsFarBehindStepsDown() {
		useSmallResponses();
		this.group.isolate(1);
		this.group.write(KEYS, KEYS);
		this.group.crash(0);
		this.group.heal();
		long begin = this.group.nowNanos();
		this.group.runUntil(() -> this.group.isNormal(2) && this.group.report(2).role() == Role.PRIMARY);
		assertThat(this.group.report(2).view()).isEqualTo(2);
		assertThat(this.group.nowNanos() - begin).as("time").isLessThan(4 * TIMEOUT_NANOS);

		this.group.runUntil(() -> this.group.hasCaughtUp(1));
		this.group.assertSameState(1, 2);
		assertThat(this.group.report(2).view()).as("no replica left the view in the meantime").isEqualTo(2);
	}

	@Test
	void replicaThatCrashesAtAnyMomentRecovers() {
		this.group.write(300, 300);
		for (int ticks = 1; ticks < 60; ticks += 2) {
			this.group.crash(2);
			this.group.write(5, 300);
			this.group.start(2);
			for (int i = 0; i < ticks; i++) {
				this.group.runTick();
			}
		}
		this.group.runUntil(() -> this.group.hasCaughtUp(2));
		this.group.assertSameState(2, 0);
	}

	private void useSmallResponses() {
		this.group = new CheckpointedGroup(3, 2048).bootstrapped();
	}

	private long checkpointsRequestedBy(int member) {
		List<Object> requested = this.group.delivered.stream()
			.filter((sent) -> sent.from() == member && sent.message() instanceof GetPages)
			.map((sent) -> (Object) ((GetPages) sent.message()).checkpoint())
			.distinct()
			.toList();
		assertThat(this.group.delivered.stream()
			.filter((sent) -> sent.to() == member && sent.message() instanceof NewPages)
			.map((sent) -> (Object) ((NewPages) sent.message()).checkpoint())
			.distinct()
			.toList()).isEqualTo(requested);
		return requested.size();
	}

}
