package dev.viewstamped.internal.shard.move;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link MoveSize}.
 */
class MoveSizeTests {

	private final MoveSize size = new MoveSize();

	@Test
	void fastMovesGrowFromOneSlotToTheMaximum() {
		assertThat(sizesOfMovesThatTake(0)).containsExactly(1, 2, 4, 8, 16, 32, 64, 128, 256, 256);
	}

	@Test
	void slowMoveMakesTheNextOneSmaller() {
		sizesOfMovesThatTake(0);
		this.size.onMoved(100, 2 * MoveSize.TARGET_NANOS);
		assertThat(this.size.slots()).isEqualTo(50);
	}

	@Test
	void distantGroupsStillMoveSeveralSlotsAtATime() {
		assertThat(sizesOfMovesThatTake(10 * MoveSize.TARGET_NANOS)).endsWith(MoveSize.MIN_SLOTS);
	}

	private List<Integer> sizesOfMovesThatTake(long lockedNanos) {
		List<Integer> sizes = new ArrayList<>();
		while (sizes.size() < 10) {
			sizes.add(this.size.slots());
			this.size.onMoved(this.size.slots(), lockedNanos);
		}
		return sizes;
	}

}
