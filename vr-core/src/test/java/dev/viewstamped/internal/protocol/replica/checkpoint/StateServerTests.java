package dev.viewstamped.internal.protocol.replica.checkpoint;

import java.util.Collections;
import java.util.List;

import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.NewState;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.model.PageRange;
import dev.viewstamped.internal.protocol.replica.CheckpointedGroup;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.replica.TickedProcesses.TIMEOUT_NANOS;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StateServer}.
 */
class StateServerTests {

	private static final int MAX_PAGE_BYTES = 1000;

	private static final PageRange ROOT = new PageRange(List.of(), 0, 1);

	private final CheckpointedGroup group = new CheckpointedGroup(3, MAX_PAGE_BYTES);

	@BeforeEach
	void takeCheckpoints() {
		this.group.bootstrapped().write(100, 100);
		this.group.run(TIMEOUT_NANOS);
		this.group.delivered.clear();
	}

	@Test
	void requestForTruncatedEntriesReturnsLatestCheckpoint() {
		long first = this.group.report(0).statistics().firstOpNumber();
		assertThat(first).isGreaterThan(1);
		this.group.replica(0).onMessage(new GetState(header(), first - 1));
		assertThat(responses(NewState.class)).isEmpty();
		assertThat(responses(NewCheckpoint.class)).singleElement()
			.satisfies((response) -> assertThat(response.checkpoint()).isEqualTo(latest()));
		this.group.replica(0).onMessage(new GetState(header(), first));
		assertThat(responses(NewState.class)).singleElement()
			.satisfies((response) -> assertThat(response.entries().get(0).opNumber()).isEqualTo(first));
	}

	@Test
	void requestForUnknownCheckpointReturnsLatestCheckpoint() {
		requestPages(new CheckpointId(latest().viewstamp(), new Digest(1, 2, 3, 4)), ROOT);
		assertThat(responses(NewPages.class)).isEmpty();
		assertThat(responses(NewCheckpoint.class)).singleElement()
			.satisfies((response) -> assertThat(response.checkpoint()).isEqualTo(latest()));
	}

	@Test
	void responseContainsAsManyPagesAsFit() {
		requestPages(latest(), Collections.nCopies(100, ROOT).toArray(PageRange[]::new));
		NewPages response = responses(NewPages.class).get(0);
		assertThat(response.pages()).hasSizeBetween(2, 99);
		assertThat(response.bytes()).isLessThanOrEqualTo(MAX_PAGE_BYTES)
			.isGreaterThan(MAX_PAGE_BYTES - response.pages().get(0).length);
		assertThat(response.remainingBytes()).isZero();
	}

	@Test
	void largePageIsSentInParts() {
		PageRange page = new PageRange(List.of(0, 1), 0, 2);
		requestPages(latest(), page);
		NewPages first = responses(NewPages.class).get(0);
		assertThat(first.pages()).singleElement().satisfies((part) -> assertThat(part).hasSize(MAX_PAGE_BYTES));
		assertThat(first.remainingBytes()).isPositive();
		requestPages(latest(), MAX_PAGE_BYTES, page);
		NewPages second = responses(NewPages.class).get(1);
		assertThat(second.remainingBytes()).isEqualTo(Math.max(0, first.remainingBytes() - MAX_PAGE_BYTES));
	}

	@Test
	void requestForMissingPageIsIgnored() {
		requestPages(latest(), new PageRange(List.of(99), 0, 1));
		requestPages(latest(), new PageRange(List.of(0), 99, 100));
		requestPages(latest(), Integer.MAX_VALUE, ROOT);
		assertThat(responses(NewPages.class)).isEmpty();
		assertThat(this.group.report(0).status()).isEqualTo(Status.NORMAL);
	}

	@Test
	void logIsRetainedOnlyWhileMemberNeedsIt() {
		CheckpointId old = latest();
		long next = old.viewstamp().opNumber() + 1;
		this.group.deliverOnly((from, to, message) -> !(message instanceof GetPages));
		for (int i = 0; i < 10; i++) {
			requestPages(old, ROOT);
			this.group.write(CheckpointedGroup.INTERVAL_OPS / 2, 100);
		}
		assertThat(this.group.report(0).statistics().firstOpNumber()).isLessThanOrEqualTo(next);
		this.group.run(5 * TIMEOUT_NANOS);
		this.group.write(2 * CheckpointedGroup.INTERVAL_OPS, 100);
		assertThat(this.group.report(0).statistics().firstOpNumber()).isGreaterThan(next);
	}

	@Test
	void checkpointIsRetainedOnlyWhileRequested() {
		CheckpointId old = latest();
		this.group.deliverOnly((from, to, message) -> !(message instanceof GetPages));
		for (int i = 0; i < 10; i++) {
			requestPages(old, ROOT);
			this.group.write(CheckpointedGroup.INTERVAL_OPS / 2, 100);
		}
		assertThat(responses(NewPages.class)).hasSize(10);
		assertThat(responses(NewCheckpoint.class)).isEmpty();
		this.group.run(5 * TIMEOUT_NANOS);
		requestPages(old, ROOT);
		assertThat(responses(NewCheckpoint.class)).hasSize(1);
	}

	private void requestPages(CheckpointId checkpoint, PageRange... pages) {
		requestPages(checkpoint, 0, pages);
	}

	private void requestPages(CheckpointId checkpoint, int offset, PageRange... pages) {
		this.group.replica(0).onMessage(new GetPages(header(), checkpoint, 7, offset, List.of(pages)));
		this.group.runTick();
		this.group.runTick();
		this.group.runTick();
	}

	private <M> List<M> responses(Class<M> type) {
		for (int i = 0; i < 3; i++) {
			this.group.runTick();
		}
		return this.group.delivered.stream()
			.filter((sent) -> sent.from() == 0 && sent.to() == 2 && type.isInstance(sent.message()))
			.map((sent) -> type.cast(sent.message()))
			.toList();
	}

	private CheckpointId latest() {
		return this.group.latestCheckpoint(0);
	}

	private Header header() {
		return new Header(this.group.report(0).groupId(), 0, 0, 2, 0);
	}

}
