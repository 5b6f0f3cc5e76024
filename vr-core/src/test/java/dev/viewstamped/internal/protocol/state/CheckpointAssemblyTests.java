package dev.viewstamped.internal.protocol.state;

import java.util.Arrays;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.protocol.state.CheckpointAssembly.MissingPages;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.state.Checkpoints.accept;
import static dev.viewstamped.internal.protocol.state.Checkpoints.fetch;
import static dev.viewstamped.internal.protocol.state.Checkpoints.pages;
import static dev.viewstamped.internal.protocol.state.Entries.bytes;
import static dev.viewstamped.internal.protocol.state.Entries.checkpoint;
import static dev.viewstamped.internal.protocol.state.Entries.key;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CheckpointAssembly}.
 */
class CheckpointAssemblyTests {

	private static final int ALL = Integer.MAX_VALUE;

	private final StateMaps maps = Entries.maps(5000);

	private final Checkpoint source = checkpoint(this.maps);

	private final CheckpointAssembly assembly = new CheckpointAssembly(this.source.digest(), List.of(), null);

	private final CheckpointAssembly.Lane lane = this.assembly.newLane();

	@Test
	void checkpointIsAssembledFromItsPages() {
		assertThat(this.lane.missing(10)).containsExactly(new MissingPages(List.of(), 0, 1));
		double before = 0;
		while (!this.assembly.isComplete()) {
			assertThat(this.assembly.progress()).isBetween(before, 1.0);
			before = this.assembly.progress();
			List<byte[]> pages = pages(this.source, this.lane.missing(20));
			assertThat(pages).hasSizeBetween(1, 20);
			accept(this.lane, pages.subList(0, 1), 0);
		}
		assertThat(before).isGreaterThan(0.9);
		assertThat(this.lane.missing(1)).isEmpty();
		Checkpoint fetched = this.assembly.checkpoint();
		assertThat(fetched.digest()).isEqualTo(this.source.digest());
		assertThat(fetched.viewstamp()).isEqualTo(this.source.viewstamp());
		Shape.check(fetched.snapshot().map("m"));
	}

	@Test
	void smallMapsContributeLittleToProgress() {
		List.of("a", "b", "z").forEach((name) -> this.maps.map(name).put(key(1), bytes(name)));
		Checkpoint other = checkpoint(this.maps);
		int all = fetch(other, new CheckpointAssembly(other.digest(), List.of(), null), ALL);
		CheckpointAssembly half = new CheckpointAssembly(other.digest(), List.of(), null);
		fetch(other, half, all / 2);
		assertThat(half.progress()).isBetween(0.4, 0.6);
	}

	@Test
	void corruptPageAndFollowingPagesAreDiscarded() {
		fetch(this.source, this.assembly, 10);
		List<MissingPages> missing = this.lane.missing(3);
		List<byte[]> pages = pages(this.source, missing);
		byte[] wrong = pages.get(1).clone();
		wrong[wrong.length - 1]++;
		assertThat(accept(this.lane, List.of(pages.get(0), wrong, pages.get(2)), 0)).isEqualTo(1);
		assertThat(pages(this.source, this.lane.missing(2))).containsExactly(pages.get(1), pages.get(2));
	}

	@Test
	void largePageIsReceivedInParts() {
		byte[] page = pages(this.source, this.lane.missing(1)).get(0);
		List<byte[]> first = List.of(Arrays.copyOf(page, 10));
		List<byte[]> second = List.of(Arrays.copyOfRange(page, 10, page.length));
		assertThat(accept(this.lane, first, page.length - 10)).isEqualTo(1);
		assertThat(this.lane.offset()).isEqualTo(10);
		assertThat(this.lane.missing(1)).containsExactly(new MissingPages(List.of(), 0, 1));
		assertThat(accept(this.lane, first, 0)).as("not the expected page").isZero();
		assertThat(this.lane.offset()).as("the page must be fetched again").isZero();
		assertThat(accept(this.lane, first, page.length - 10)).isEqualTo(1);
		assertThat(accept(this.lane, second, 0)).isEqualTo(1);
		assertThat(this.assembly.fetchedBytes()).isEqualTo(page.length);
		assertThat(this.lane.missing(1).get(0).path()).containsExactly(0);
	}

	@Test
	void onlyPagesThatDifferAreFetched() {
		this.maps.map("m").put(key(2500), bytes("other"));
		Checkpoint other = checkpoint(this.maps);
		CheckpointAssembly next = new CheckpointAssembly(other.digest(), List.of(this.source), null);
		assertThat(fetch(other, next, ALL)).as("root page, two branches and a leaf").isEqualTo(4);
		assertThat(next.checkpoint().snapshot().map("m").get(key(2500))).isEqualTo(bytes("other"));
	}

	@Test
	void locallyAvailableCheckpointIsNotFetched() {
		CheckpointAssembly other = new CheckpointAssembly(this.source.digest(), List.of(this.source), null);
		assertThat(other.isComplete()).isTrue();
		assertThat(other.checkpoint().digest()).isEqualTo(this.source.digest());
	}

	@Test
	void pagesFetchedForEarlierCheckpointAreReused() {
		int all = fetch(this.source, new CheckpointAssembly(this.source.digest(), List.of(), null), ALL);
		fetch(this.source, this.assembly, 50);
		this.maps.map("m").put(key(4999), bytes("other"));
		Checkpoint later = checkpoint(this.maps);
		CheckpointAssembly next = new CheckpointAssembly(later.digest(), List.of(), this.assembly);
		assertThat(fetch(later, next, 5)).isEqualTo(5);
		CheckpointAssembly last = new CheckpointAssembly(later.digest(), List.of(), next);
		assertThat(fetch(later, last, ALL)).isLessThan(all - 40);
		assertThat(last.checkpoint().digest()).isEqualTo(later.digest());
	}

	@Test
	void samePageMayOccurAtTwoPaths() {
		for (int i = 0; i < 5000; i++) {
			this.maps.map("copy").put(key(i), Objects.requireNonNull(this.maps.map("m").entries().get(key(i))));
		}
		Checkpoint twice = checkpoint(this.maps);
		assertThat(Checkpoints.fetched(twice, List.of(this.source)).snapshot().map("copy").size()).isEqualTo(5000);
	}

	@Test
	void pagesThatAnAttemptHasNoUseForAreNotPassedOn() {
		int all = fetch(this.source, new CheckpointAssembly(this.source.digest(), List.of(), null), ALL);
		fetch(this.source, this.assembly, all - 1);
		for (int i = 0; i < 5000; i++) {
			this.maps.map("m").put(key(i), bytes("rewritten value " + i));
		}
		Checkpoint later = checkpoint(this.maps);
		int allOfLater = fetch(later, new CheckpointAssembly(later.digest(), List.of(), null), ALL);
		CheckpointAssembly next = new CheckpointAssembly(later.digest(), List.of(), this.assembly);
		fetch(later, next, allOfLater - 1);
		assertThat(fetch(this.source, new CheckpointAssembly(this.source.digest(), List.of(), next), ALL))
			.as("pages of the first attempt that must be fetched again")
			.isGreaterThan(all - 5);
	}

}
