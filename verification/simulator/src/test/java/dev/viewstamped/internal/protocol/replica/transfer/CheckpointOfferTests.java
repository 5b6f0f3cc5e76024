package dev.viewstamped.internal.protocol.replica.transfer;

import java.util.List;
import java.util.Objects;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.GetState;
import dev.viewstamped.internal.protocol.message.GetView;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.LoneReplica;
import dev.viewstamped.simulator.naive.NaiveRule;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which checkpoints {@link CheckpointTransfer} accepts. The replica has ten entries
 * of view 0 and must fetch the log of view 2, which has those ten and twenty more.
 */
class CheckpointOfferTests {

	private static final Digest DIGEST = new Digest(1, 2, 3, 4);

	private static final History HISTORY = new History(List.of(new History.Run(0, 0, 10), new History.Run(0, 2, 30)));

	private final LoneReplica replica = new LoneReplica(0);

	private int abortCount;

	@BeforeEach
	void fillLog() {
		for (int op = 1; op <= 10; op++) {
			this.replica.append(Entries.inView(0, op));
		}
	}

	@Test
	void checkpointOfTheTargetsHistoryIsFetched() {
		offer(2, new Viewstamp(0, 2, 20));
		assertThat(this.replica.sent.get(0)).isInstanceOf(GetState.class);
		assertThat(requested()).containsExactly(new Viewstamp(0, 2, 20));
	}

	@Test
	void checkpointOfAnotherHistoryIsRefused() {
		offer(2, new Viewstamp(0, 1, 20));
		assertThat(requested()).as("fetched").isEmpty();
	}

	@Test
	@Tag("mutation")
	void fetchingCheckpointOfAnotherHistoryIsCaught() {
		NaiveRule
			.replace("return opNumber() < history.begin().opNumber() || history.contains(this.id.viewstamp());",
					"return true;")
			.isCaughtBy(getClass(), "checkpointOfAnotherHistoryIsRefused", "fetched");
	}

	@Test
	void laterCheckpointOfTheSameViewsLogIsFetched() {
		offer(2, new Viewstamp(0, 2, 40));
		assertThat(requested()).containsExactly(new Viewstamp(0, 2, 40));
	}

	@Test
	void laterCheckpointOfAnotherViewsLogIsRefused() {
		offer(1, new Viewstamp(0, 1, 40));
		assertThat(requested()).as("fetched").isEmpty();
	}

	@Test
	void checkpointOfLaterViewTriggersGetView() {
		offer(4, new Viewstamp(0, 4, 40));
		assertThat(requested()).as("fetched").isEmpty();
		assertThat(this.replica.sent).anyMatch(GetView.class::isInstance);
	}

	@Test
	@Tag("mutation")
	void fetchingLaterCheckpointOfAnyViewIsCaught() {
		NaiveRule.replace("return this.view == target.view();", "return true;")
			.isCaughtBy(getClass(), "laterCheckpointOfAnotherViewsLogIsRefused", "fetched");
	}

	@Test
	void checkpointCoveredByLocalLogIsNotFetched() {
		offer(2, new Viewstamp(0, 0, 10));
		assertThat(requested()).isEmpty();
	}

	@Test
	void targetCheckpointOnlyAdvances() {
		offer(2, new Viewstamp(0, 2, 20));
		transfer().checkpoint().on(message(2, 2, new Viewstamp(0, 2, 15)));
		transfer().checkpoint().on(message(2, 2, new Viewstamp(0, 2, 25)));
		transfer().checkpoint().on(message(2, source(), new Viewstamp(0, 2, 15)));
		assertThat(requested()).containsOnly(new Viewstamp(0, 2, 20));
		transfer().checkpoint().on(message(2, source(), new Viewstamp(0, 2, 25)));
		assertThat(requested()).endsWith(new Viewstamp(0, 2, 25));
	}

	/**
	 * The replica is entering epoch 1. No member still has the checkpoint that it is
	 * fetching, and the others are in a later view whose primary does not send its
	 * history.
	 */
	@Test
	void checkpointFromLaterViewOfNextEpochReplacesDiscardedCheckpoint() {
		this.replica.transitions.enterView(2);
		Configuration members = this.replica.state.configuration();
		transfer().startFetch(new LogTarget(0, HISTORY, 20, 1, () -> true, null,
				Membership.first(new Configuration(1, members.members()))));
		transfer().checkpoint().on(message(1, 0, 1, new Viewstamp(1, 0, 40)));
		assertThat(requested()).containsOnly(new Viewstamp(1, 0, 40));
		transfer().checkpoint().on(message(1, 2, source(), new Viewstamp(1, 2, 50)));
		assertThat(transfer().checkpoint().isActive()).as("fetching a discarded checkpoint").isFalse();
		transfer().checkpoint().on(message(1, 2, 1, new Viewstamp(1, 2, 50)));
		assertThat(requested()).endsWith(new Viewstamp(1, 2, 50));
	}

	@Test
	@Tag("mutation")
	void continuingToFetchDiscardedCheckpointIsCaught() {
		NaiveRule
			.replace("this.wanted = null; this.pages.suspend(); this.transfer.startFetch", "this.transfer.startFetch")
			.isCaughtBy(getClass(), "checkpointFromLaterViewOfNextEpochReplacesDiscardedCheckpoint",
					"a discarded checkpoint");
	}

	@Test
	void transferIsAbortedWhenTargetForbidsCheckpoint() {
		begin(() -> this.abortCount++);
		transfer().checkpoint().on(message(2, 1, new Viewstamp(0, 2, 20)));
		assertThat(requested()).isEmpty();
		assertThat(this.abortCount).isEqualTo(1);
		assertThat(transfer().isActive()).isFalse();
	}

	@Test
	void backupIgnoresCheckpointFromAnotherView() {
		transfer().checkpoint().on(message(1, 1, new Viewstamp(0, 1, 20)));
		assertThat(requested()).as("fetched").isEmpty();
		transfer().checkpoint().on(message(0, 1, new Viewstamp(0, 0, 20)));
		assertThat(requested()).isEmpty();
		this.replica.transitions.enterView(1);
		this.replica.transitions.becomeNormal(1, this.replica.state.durability()::persist);
		transfer().checkpoint().on(message(1, 2, new Viewstamp(0, 0, 20)));
		assertThat(requested()).containsExactly(new Viewstamp(0, 0, 20));
	}

	private StateTransfer transfer() {
		return this.replica.stateTransfer;
	}

	private int source() {
		return Objects.requireNonNull(transfer().report()).source();
	}

	private void offer(long view, Viewstamp viewstamp) {
		begin(null);
		transfer().checkpoint().on(message(view, 1, viewstamp));
	}

	private void begin(@Nullable Runnable onFarBehind) {
		this.replica.transitions.enterView(2);
		transfer().startFetch(new LogTarget(2, HISTORY, 20, 1, () -> true, onFarBehind));
	}

	private List<Viewstamp> requested() {
		return this.replica.sent.stream()
			.filter(GetPages.class::isInstance)
			.map((message) -> ((GetPages) message).checkpoint().viewstamp())
			.toList();
	}

	private static NewCheckpoint message(long view, int from, Viewstamp viewstamp) {
		return message(0, view, from, viewstamp);
	}

	private static NewCheckpoint message(long epoch, long view, int from, Viewstamp viewstamp) {
		return new NewCheckpoint(new Header(LoneReplica.GROUP, epoch, view, from, 0),
				new CheckpointId(viewstamp, DIGEST), 0, true);
	}

}
