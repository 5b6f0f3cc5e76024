package dev.viewstamped.internal.protocol.state;

import org.junit.jupiter.api.Test;

import static dev.viewstamped.internal.protocol.state.Entries.bytes;
import static dev.viewstamped.internal.protocol.state.Entries.checkpoint;
import static dev.viewstamped.internal.protocol.state.Entries.key;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests reads and writes that interleave with the steps in which another thread seals a
 * leaf.
 */
class SealingTests {

	private final StateMaps maps = Entries.maps(20);

	private final StateMap map = this.maps.map("m");

	SealingTests() {
		checkpoint(this.maps);
		change(this.map);
	}

	private static void change(StateMap map) {
		map.put(key(5), bytes("changed"));
		map.put(key(30), bytes("added"));
	}

	@Test
	void partlySealedLeafCanBeReadAndCopied() {
		PageTree shared = this.map.share();
		Leaf leaf = (Leaf) shared.root();
		byte[] before = leaf.bytes();
		leaf.setBytes(sealed());
		assertThat(leaf.bytes()).isNotEqualTo(before);
		assertThat(shared.get(key(5))).isEqualTo(bytes("changed"));
		assertThat(shared.get(key(30))).isEqualTo(bytes("added"));

		this.map.put(key(6), bytes("later"));
		this.map.put(key(5), bytes("longer than it was"));
		checkpoint(this.maps);

		StateMaps plain = Entries.maps(20);
		change(plain.map("m"));
		plain.map("m").put(key(5), bytes("longer than it was"));
		plain.map("m").put(key(6), bytes("later"));
		assertThat(checkpoint(this.maps).digest()).isEqualTo(checkpoint(plain).digest());
		assertThat(shared.get(key(5))).isEqualTo(bytes("changed"));
	}

	@Test
	void cursorContinuesWhenPageIsSealed() {
		PageTree shared = this.map.share();
		Cursor cursor = shared.cursor(key(4), null);
		assertThat(cursor.next()).isTrue();
		shared.root().seal(new Digester());
		assertThat(cursor.next()).isTrue();
		assertThat(cursor.key()).isEqualTo(key(5));
		assertThat(cursor.value()).isEqualTo(bytes("changed"));
	}

	/** Return the bytes of the leaf after sealing. */
	private static byte[] sealed() {
		StateMap equal = Entries.maps(20).map("m");
		change(equal);
		return ((Leaf) equal.share().root()).pack();
	}

}
