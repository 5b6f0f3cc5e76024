package dev.viewstamped.internal.protocol.state;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies that a page tree is a valid B+tree and that no page exceeds the size limit.
 */
final class Shape {

	private Shape() {
	}

	static void check(PageTree tree) {
		assertThat(check(tree.root(), null, null)).isEqualTo(tree.size());
	}

	/**
	 * Count the entries below a page, verifying that they all lie between the given keys.
	 */
	private static long check(Page page, byte @Nullable [] from, byte @Nullable [] to) {
		assertThat(page.isTooLarge()).isFalse();
		int width = page.width();
		byte[] bytes = (page instanceof Leaf leaf) ? leaf.pack() : page.bytes();
		for (int i = 0; i < width; i++) {
			byte[] key = PageBytes.key(bytes, i);
			assertThat(from == null || Arrays.compareUnsigned(from, key) <= 0).isTrue();
			assertThat(to == null || Arrays.compareUnsigned(key, to) < 0).isTrue();
			assertThat(i == 0 || Arrays.compareUnsigned(PageBytes.key(bytes, i - 1), key) < 0).isTrue();
		}
		if (!(page instanceof Branch branch)) {
			return width;
		}
		long entries = 0;
		for (int i = 0; i < width; i++) {
			assertThat(PageBytes.height(branch.child(i).bytes())).isEqualTo(PageBytes.height(bytes) - 1);
			entries += check(branch.child(i), PageBytes.key(bytes, i),
					(i + 1 < width) ? PageBytes.key(bytes, i + 1) : to);
		}
		return entries;
	}

}
