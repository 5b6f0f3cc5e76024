package dev.viewstamped.internal.protocol.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.History.Run;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link History}.
 */
class HistoryTests {

	private static final int TRIES = 20_000;

	private final Random random = new Random(4);

	/**
	 * Compares two diverging logs through histories that start at random op-numbers.
	 */
	@Test
	void commonPrefixIsWhereViewstampsAgree() {
		for (int i = 0; i < TRIES; i++) {
			List<Viewstamp> one = log(List.of(), 0, 1 + this.random.nextInt(20));
			int branch = this.random.nextInt(one.size() + 1);
			List<Viewstamp> other = log(one.subList(0, branch), 100, this.random.nextInt(10));
			long oneBase = this.random.nextInt(one.size() + 1);
			long otherBase = this.random.nextInt(other.size() + 1);
			long same = 0;
			while (same < Math.min(one.size(), other.size()) && one.get((int) same).equals(other.get((int) same))) {
				same++;
			}
			long expected = (same < Math.max(oneBase, otherBase)) ? 0 : same;
			History first = history(one, oneBase);
			History second = history(other, otherBase);
			assertThat(first.commonWith(second)).as("%s with %s", first, second).isEqualTo(expected);
			assertThat(second.commonWith(first)).isEqualTo(expected);
		}
	}

	@Test
	void viewstampsMatchTheLog() {
		for (int i = 0; i < 1000; i++) {
			List<Viewstamp> log = log(List.of(), 0, 1 + this.random.nextInt(20));
			int base = this.random.nextInt(log.size() + 1);
			History history = history(log, base);
			for (int op = base; op <= log.size(); op++) {
				Viewstamp expected = (op == 0) ? Viewstamp.ZERO : log.get(op - 1);
				assertThat(history.viewstamp(op)).isEqualTo(expected);
				assertThat(history.contains(expected)).isTrue();
				assertThat(history.contains(new Viewstamp(0, 99, op))).isFalse();
				assertThat(history.upTo(op)).isEqualTo(history(log.subList(0, op), base));
			}
			assertThat(history.opNumber()).isEqualTo(log.size());
			assertThat(history.contains(new Viewstamp(0, 0, base - 1L))).isFalse();
		}
	}

	@Test
	void viewstampOutsideHistoryThrowsException() {
		History history = new History(new Viewstamp(0, 2, 5), List.of(new Run(0, 2, 7)));
		assertThatIllegalArgumentException().isThrownBy(() -> history.viewstamp(4));
		assertThatIllegalArgumentException().isThrownBy(() -> history.viewstamp(8));
	}

	@Test
	void latestRetainsMostRecentRuns() {
		History history = new History(List.of(new Run(0, 1, 3), new Run(0, 2, 5), new Run(0, 4, 6)));
		assertThat(history.latest(3)).isSameAs(history);
		assertThat(history.latest(2))
			.isEqualTo(new History(new Viewstamp(0, 1, 3), List.of(new Run(0, 2, 5), new Run(0, 4, 6))));
		assertThat(history.latest(0)).isEqualTo(new History(new Viewstamp(0, 4, 6), List.of()));
		assertThat(history.latest(2).latest(1).commonWith(history)).isEqualTo(6);
	}

	/**
	 * A replica with 4 entries, 3 of them committed, receives a history that starts at
	 * op-number 5.
	 */
	@Test
	void committedPrefixIsCommonWithHistoryThatStartsLater() {
		History own = new History(List.of(new Run(0, 1, 4)));
		History later = new History(new Viewstamp(0, 2, 5), List.of(new Run(0, 2, 7)));
		assertThat(own.commonWith(later, 3)).isEqualTo(3);
		assertThat(own.commonWith(new History(List.of(new Run(0, 2, 7))), 3)).isZero();
	}

	/**
	 * If the histories conflict within the committed prefix, that prefix is not assumed
	 * to be common.
	 */
	@Test
	void committedPrefixIsNotCommonWithConflictingHistory() {
		History own = new History(List.of(new Run(0, 1, 8)));
		History later = new History(new Viewstamp(0, 2, 5), List.of(new Run(0, 2, 9)));
		assertThat(own.commonWith(later, 6)).isZero();
		assertThat(own.commonWith(later, 4)).isEqualTo(4);
	}

	@Test
	void outOfOrderRunsAreRejected() {
		Viewstamp base = new Viewstamp(0, 3, 10);
		assertThatIllegalArgumentException().isThrownBy(() -> new History(base, List.of(new Run(0, 3, 10))));
		assertThatIllegalArgumentException().isThrownBy(() -> new History(base, List.of(new Run(0, 2, 11))));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> new History(base, List.of(new Run(0, 3, 11), new Run(0, 3, 12))));
		assertThat(new History(base, List.of(new Run(0, 3, 11))).opNumber()).isEqualTo(11);
	}

	private List<Viewstamp> log(List<Viewstamp> start, long firstView, int more) {
		List<Viewstamp> log = new ArrayList<>(start);
		// A view creates at most one entry per op-number, so a branch must start in a
		// later view
		long view = firstView + this.random.nextInt(2);
		for (int i = 0; i < more; i++) {
			view += (this.random.nextInt(3) == 0) ? 1 + this.random.nextInt(2) : 0;
			log.add(new Viewstamp(0, view, log.size() + 1));
		}
		return log;
	}

	private static History history(List<Viewstamp> log, long base) {
		List<Run> runs = new ArrayList<>();
		for (Viewstamp viewstamp : log) {
			if (viewstamp.opNumber() > base) {
				if (!runs.isEmpty() && runs.get(runs.size() - 1).view() == viewstamp.view()) {
					runs.remove(runs.size() - 1);
				}
				runs.add(new Run(0, viewstamp.view(), viewstamp.opNumber()));
			}
		}
		return new History((base == 0) ? Viewstamp.ZERO : log.get((int) base - 1), runs);
	}

}
