package dev.viewstamped.internal.protocol.state;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Digest;
import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.state.Entries.bytes;
import static dev.viewstamped.internal.protocol.state.Entries.checkpoint;
import static dev.viewstamped.internal.protocol.state.Entries.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link Checkpoint} and {@link Snapshot}.
 */
class CheckpointTests {

	private final StateMaps maps = Entries.maps(5000);

	@Test
	void digestCoversAllContents() {
		Snapshot snapshot = this.maps.snapshot();
		Set<Digest> digests = new HashSet<>();
		digests.add(Checkpoint.take(new Viewstamp(0, 0, 1), snapshot).digest());
		digests.add(Checkpoint.take(new Viewstamp(0, 1, 1), snapshot).digest());
		digests.add(Checkpoint.take(new Viewstamp(0, 0, 1), snapshot.with("s", new byte[1])).digest());
		digests.add(Checkpoint.take(new Viewstamp(0, 0, 1), snapshot.with("s", new byte[0])).digest());
		digests.add(Checkpoint.take(new Viewstamp(0, 0, 1), snapshot.with("t", new byte[1])).digest());
		this.maps.map("m").put(key(7), bytes("other"));
		digests.add(Checkpoint.take(new Viewstamp(0, 0, 1), this.maps.snapshot()).digest());
		assertThat(digests).hasSize(6);
	}

	@Test
	void everyPageHasItsDigest() {
		Map<Digest, byte[]> pages = pages(checkpoint(this.maps));
		assertThat(pages).hasSizeGreaterThan(100);
		pages.forEach((digest, bytes) -> assertThat(new Digester().digest(bytes)).isEqualTo(digest));
	}

	@Test
	void onlyPagesOnPathToChangeDiffer() {
		Set<Digest> before = pages(checkpoint(this.maps)).keySet();
		this.maps.map("m").put(key(2500), bytes("other"));
		Map<Digest, byte[]> after = pages(checkpoint(this.maps));
		after.keySet().removeAll(before);
		assertThat(after).as("root page, two branches and a leaf").hasSize(4);
	}

	@Test
	void largeValueHasAPageOfItsOwn() {
		this.maps.map("m").put(bytes("002500a"), new byte[100_000]);
		Map<Digest, byte[]> before = pages(checkpoint(this.maps));
		assertThat(before.values()).filteredOn((page) -> page.length > Page.MAX_LENGTH)
			.singleElement()
			.satisfies((page) -> assertThat(PageBytes.width(page)).isEqualTo(1));
		this.maps.map("m").put(key(2500), bytes("other"));
		this.maps.map("m").put(key(2501), bytes("other"));
		Map<Digest, byte[]> after = pages(checkpoint(this.maps));
		after.keySet().removeAll(before.keySet());
		assertThat(after.values()).allMatch((page) -> page.length <= Page.MAX_LENGTH);
	}

	@Test
	void sequentialKeysFillPages() {
		long leaves = pages(checkpoint(this.maps)).values()
			.stream()
			.filter((page) -> PageBytes.height(page) == 0)
			.count();
		long bytes = 5000 * (key(0).length + "value 0000".length() + 100 + PageBytes.ENTRY_LENGTH);
		assertThat(leaves).isLessThan(bytes * 11 / 10 / Page.MAX_LENGTH);
	}

	@Test
	void pageThatDoesNotExistIsNull() {
		Checkpoint checkpoint = checkpoint(this.maps);
		assertThat(checkpoint.page(List.of(0, 1, 0), 0)).isNotNull();
		assertThat(checkpoint.page(List.of(0, 1, 0, 0), 0)).as("below a leaf").isNull();
		for (int child : new int[] { -1, 99 }) {
			assertThat(checkpoint.page(List.of(), child)).isNull();
			assertThat(checkpoint.page(List.of(child), 0)).isNull();
			assertThat(checkpoint.page(List.of(0, child), 0)).isNull();
			assertThat(checkpoint.page(List.of(0, 1), child)).isNull();
		}
	}

	@Test
	void sectionsSurviveRoundTrip() {
		for (int length : new int[] { 0, 1, 16 * 1024, 100_000 }) {
			byte[] section = new byte[length];
			new Random(length).nextBytes(section);
			Snapshot snapshot = this.maps.snapshot().with("s", section);
			assertThat(snapshot.section("s")).isEqualTo(section);
			assertThat(snapshot.trees().keySet()).filteredOn((name) -> name.startsWith("section "))
				.containsExactly("section s");
			assertThat(snapshot.mapNames()).containsExactly("m");
			assertThat(snapshot.section("m")).isNull();
			assertThatIllegalArgumentException().isThrownBy(() -> snapshot.with("s", section))
				.withMessageContaining("'s'");
		}
	}

	private static Map<Digest, byte[]> pages(Checkpoint checkpoint) {
		Map<Digest, byte[]> pages = new HashMap<>();
		collect(checkpoint.root(), pages);
		return pages;
	}

	private static void collect(Page page, Map<Digest, byte[]> pages) {
		pages.put(Objects.requireNonNull(page.digest()), page.bytes());
		if (page instanceof Branch branch) {
			for (Page child : branch.children()) {
				collect(child, pages);
			}
		}
	}

}
