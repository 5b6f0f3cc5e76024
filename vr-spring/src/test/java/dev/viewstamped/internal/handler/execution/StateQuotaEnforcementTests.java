package dev.viewstamped.internal.handler.execution;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateSize;
import org.assertj.core.api.ThrowableAssertAlternative;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the enforcement of the state quota by {@link ServiceStateMachine}.
 */
@ExtendWith(OutputCaptureExtension.class)
class StateQuotaEnforcementTests {

	private static final int KB = 1024;

	private static final int QUOTA_BYTES = 8 * KB * KB;

	private final ServiceReplica replica = ServiceReplica.withBeans((created) -> List.of(new Files(created)));

	private long opNumber;

	@BeforeEach
	void setQuota() {
		this.replica.quotaBytes = QUOTA_BYTES;
	}

	@Test
	void commandThatWouldExceedQuotaIsRejectedAtomically() {
		int stored = fill();
		StateSize before = used();
		assertThat(before.totalBytes()).isBetween(QUOTA_BYTES - 200L, (long) QUOTA_BYTES);
		assertRefused(Edit.put("new", KB).announcing(10).scheduling(Edit.put("later", 1))).withMessageContainingAll(
				"'Edit'", "its quota is " + QUOTA_BYTES, "Member 2 sets the quota, by the size of its volume");
		assertThat(used()).isEqualTo(before);
		assertThat(this.replica.query(new Names())).hasSize(stored);
	}

	@Test
	void uncommittedCommandsCountTowardsQuota() {
		this.replica.quotaBytes = 100 * KB;
		byte[] first = this.replica.execute(1, Edit.put("a", 60 * KB));
		byte[] second = this.replica.execute(2, Edit.put("b", 60 * KB));
		this.replica.apply(1, first);
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> this.replica.decode(Edit.put("b", 0), this.replica.apply(2, second)));
	}

	@Test
	void writesResumeOnceEntriesAreRemoved() {
		fill();
		run(Edit.put("f0", 64 * KB));
		assertRefused(Edit.put("new", KB));
		run(Edit.remove("f0"));
		run(Edit.put("new", KB));
	}

	@Test
	void removalMayRecordMoreThanItFrees() {
		run(Edit.put("small", 1));
		fill();
		run(new Edit("small", "audit", KB, KB, Edit.put("later", 1)));
		assertThat(used().totalBytes()).isGreaterThan(QUOTA_BYTES);
		assertThat(used().bytes(ServiceReplica.areaOf("vr.outbox"))).isPositive();
	}

	@Test
	void reserveIsBounded() {
		run(Edit.put("small", 1));
		fill();
		assertRefused(new Edit("small", "large", 600 * KB, 0, null));
	}

	@Test
	void stateFarAboveQuotaIsRetainedAndCanShrink() {
		run(Edit.put("small", 1));
		int stored = fill();
		this.replica.quotaBytes = QUOTA_BYTES / 4;
		assertRefused(Edit.put("new", 1));
		assertThat(this.replica.query(new Names())).hasSize(stored + 1);
		run(Edit.put("f1", KB));
		run(Edit.remove("small").announcing(KB));
	}

	@Test
	void outboxAndTimersLeaveCapacityForApplication() {
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> IntStream.range(0, 1000).forEach((i) -> run(Edit.put("a", 1).announcing(16 * KB))))
			.withMessageContaining("vr.limits.state-shares.outbox")
			.matches((ex) -> ex.getReason() == Reason.STATE_FULL && ex.isRetryable());
		assertThatExceptionOfType(CommandRejectedException.class)
			.isThrownBy(() -> IntStream.range(0, 1000)
				.forEach((i) -> run(Edit.put("a", 1).scheduling(Edit.put("x".repeat(16 * KB), 1)))))
			.withMessageContaining("vr.limits.state-shares.timers")
			.matches((ex) -> ex.getReason() == Reason.STATE_FULL && ex.isRetryable());
		fill();
		assertThat(used().bytes(StateLayout.APPLICATION)).isGreaterThan(QUOTA_BYTES * 74L / 100);
	}

	@Test
	void rejectedTimerWaitsWithoutBlockingLaterTimers(CapturedOutput output) {
		run(Edit.put("a", 1).scheduling(Edit.put("waiting", 32 * KB)));
		run(Edit.put("a", 1).scheduling(Edit.remove("f0")));
		fill();
		runTimer();
		assertThat(this.replica.query(new Names())).contains("f0").doesNotContain("waiting");
		assertThat(output).contains("is due but is delayed until the state has capacity for its changes");
		runTimer();
		assertThat(this.replica.query(new Names())).doesNotContain("f0", "waiting");
		this.replica.clockOffsetNanos += TimeUnit.SECONDS.toNanos(1);
		runTimer();
		assertThat(this.replica.query(new Names())).contains("waiting");
		assertThat(used().bytes(ServiceReplica.areaOf("vr.timers"))).isZero();
		assertThat(this.replica.timers().failedAttempts()).isZero();
	}

	@Test
	void refusedTimerIsRarelyRetriedWhileItCannotFit() {
		run(Edit.put("a", 1).scheduling(Edit.put("waiting", 32 * KB)));
		fill();
		long refusals = this.replica.service().quotaRefusals();
		for (int second = 0; second < 45; second++) {
			runTimer();
			this.replica.clockOffsetNanos += TimeUnit.SECONDS.toNanos(1);
		}
		assertThat(this.replica.service().quotaRefusals()).isEqualTo(refusals + 2);
	}

	@Test
	void refusedTimerRunsOnceItFitsWhileOthersKeepBeingRefused() {
		run(Edit.put("a", 1).scheduling(Edit.put("large", 200 * KB)));
		run(Edit.put("a", 1).scheduling(Edit.put("small", 8 * KB)));
		fill();
		runTimer();
		runTimer();
		for (int i = 0; i < 6; i++) {
			run(Edit.remove("f" + i).scheduling(Edit.put("large" + i, 900 * KB)));
			this.replica.clockOffsetNanos += TimeUnit.MILLISECONDS.toNanos(500);
			runTimer();
			runTimer();
		}
		assertThat(this.replica.query(new Names())).contains("small", "large");
	}

	@Test
	void capacityForOneTimerDoesNotRetryAllWaitingTimers() {
		IntStream.range(0, 20).forEach((i) -> run(Edit.put("a", 1).scheduling(Edit.put("waiting" + i, 50 * KB))));
		fill();
		IntStream.range(0, 20).forEach((i) -> runTimer());
		long refusals = this.replica.service().quotaRefusals();
		run(Edit.remove("f0"));
		this.replica.clockOffsetNanos += TimeUnit.SECONDS.toNanos(1);
		IntStream.range(0, 20).forEach((i) -> runTimer());
		assertThat(this.replica.query(new Names())).contains("waiting0").doesNotContain("waiting1");
		assertThat(this.replica.service().quotaRefusals()).isEqualTo(refusals);
	}

	@Test
	void stateCanShrinkWhileAShareIsFarAboveItsLimit() {
		run(Edit.put("a", 64 * KB).announcing(700 * KB));
		this.replica.quotaBytes = QUOTA_BYTES / 8;
		run(Edit.remove("a").announcing(KB));
	}

	@Test
	void sizeIsTheSameAfterAStateTransfer() throws IOException {
		fill();
		run(Edit.remove("f3").announcing(KB).scheduling(Edit.put("later", 1)));
		Checkpoint checkpoint = this.replica.checkpoint();
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		checkpoint.write(bytes);
		ServiceStateMachine other = ServiceReplica.of((state) -> List.of()).service();
		other.restore(this.opNumber,
				Checkpoint.read(checkpoint.digest(), new ByteArrayInputStream(bytes.toByteArray())).snapshot());
		assertThat(other.quota(QUOTA_BYTES).used()).isEqualTo(used());
	}

	/**
	 * Store entries until even a small one no longer fits.
	 * @return the number of entries stored
	 */
	private int fill() {
		int stored = 0;
		for (int length = 64 * KB; length >= 64;) {
			try {
				run(Edit.put("f" + stored, length));
				stored++;
			}
			catch (CommandRejectedException ex) {
				length /= 4;
			}
			assertThat(stored).as("entries admitted by the quota").isLessThan(200);
		}
		return stored;
	}

	private ThrowableAssertAlternative<CommandRejectedException> assertRefused(Edit edit) {
		return assertThatExceptionOfType(CommandRejectedException.class).isThrownBy(() -> run(edit))
			.matches((ex) -> ex.getReason() == Reason.STATE_FULL && !ex.isRetryable());
	}

	private void run(Edit edit) {
		this.replica.run(++this.opNumber, edit);
	}

	private void runTimer() {
		this.replica.runTimer(++this.opNumber);
	}

	private StateSize used() {
		return this.replica.service().quota(QUOTA_BYTES).used();
	}

	record Edit(@Nullable String removed, @Nullable String written, int length, int announcedLength,
			@Nullable Edit scheduled) implements Command<Void> {

		static Edit put(String name, int length) {
			return new Edit(null, name, length, 0, null);
		}

		static Edit remove(String name) {
			return new Edit(name, null, 0, 0, null);
		}

		Edit announcing(int characters) {
			return new Edit(this.removed, this.written, this.length, characters, this.scheduled);
		}

		Edit scheduling(Edit later) {
			return new Edit(this.removed, this.written, this.length, this.announcedLength, later);
		}

	}

	record Names() implements Query<List<String>> {

	}

	static class Files {

		private final ReplicatedMap<String, String> files;

		/** Uses the outbox's map name, so it counts against the outbox share. */
		private final ReplicatedMap<Long, String> outbox;

		Files(ServiceReplica replica) {
			this.files = replica.maps().map("files", String.class, String.class);
			this.outbox = replica.maps().map("vr.outbox", Long.class, String.class);
		}

		@ReplicatedCommand
		void edit(Edit edit, CommandContext context) {
			if (edit.removed() != null) {
				this.files.remove(edit.removed());
			}
			if (edit.written() != null) {
				this.files.put(edit.written(), "x".repeat(edit.length()));
			}
			if (edit.announcedLength() > 0) {
				this.outbox.put(context.opNumber(), "x".repeat(edit.announcedLength()));
			}
			if (edit.scheduled() != null) {
				context.schedule(context.time(), edit.scheduled());
			}
		}

		@ReplicatedQuery
		List<String> names(Names query) {
			return this.files.entries().map(Map.Entry::getKey).toList();
		}

	}

}
