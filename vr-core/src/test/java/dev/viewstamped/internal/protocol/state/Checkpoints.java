package dev.viewstamped.internal.protocol.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import dev.viewstamped.internal.protocol.state.CheckpointAssembly.MissingPages;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Test utilities that serialize and transfer checkpoints.
 */
final class Checkpoints {

	private Checkpoints() {
	}

	/**
	 * Write a checkpoint and read it back.
	 */
	static Checkpoint written(Checkpoint checkpoint) throws IOException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		checkpoint.write(bytes);
		return Checkpoint.read(checkpoint.digest(), new ByteArrayInputStream(bytes.toByteArray()));
	}

	/**
	 * Transfer a checkpoint page by page, reusing the pages of the given local
	 * checkpoints.
	 */
	static Checkpoint fetched(Checkpoint checkpoint, List<Checkpoint> local) {
		CheckpointAssembly assembly = new CheckpointAssembly(checkpoint.digest(), local, null);
		fetch(checkpoint, assembly, Integer.MAX_VALUE);
		return assembly.checkpoint();
	}

	/**
	 * Fetch pages until the limit is reached or the assembly is complete.
	 * @return the number of pages fetched
	 */
	static int fetch(Checkpoint from, CheckpointAssembly to, int maxPages) {
		CheckpointAssembly.Lane lane = to.newLane();
		int pages = 0;
		while (!to.isComplete() && pages < maxPages) {
			List<byte[]> next = pages(from, lane.missing(Math.min(100, maxPages - pages)));
			assertThat(accept(lane, next, 0)).isEqualTo(next.size()).isPositive();
			pages += next.size();
		}
		return pages;
	}

	static int accept(CheckpointAssembly.Lane lane, List<byte[]> pages, int rest) {
		int useful = lane.verify(pages, rest);
		lane.install();
		return useful;
	}

	static List<byte[]> pages(Checkpoint from, List<MissingPages> missing) {
		List<byte[]> pages = new ArrayList<>();
		for (MissingPages range : missing) {
			for (int child = range.from(); child < range.to(); child++) {
				pages.add(Objects.requireNonNull(from.page(range.path(), child)));
			}
		}
		return pages;
	}

}
