package dev.viewstamped.internal.protocol.model;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ReleaseOrder}.
 */
class ReleaseOrderTests {

	/** From oldest to newest. The names in one line rank equally. */
	private static final List<String> RANKS = """
			1.3.9
			1.4.0-3
			1.4.0-12
			1.4.0-M1
			1.4.0-rc1 1.4.0-RC1 1.4.0-rc.1
			1.4.0-rc1-2-g1a2b3c4
			1.4.0-rc2
			1.4.0-rc10
			1.4.0-SNAPSHOT
			1.4.0-SNAPSHOT+2026-12-22T09:30:00Z
			1.4.0 1.4 v1.4.0 1.4.0-0-g1a2b3c4 1.4.0-dirty 1.4.0+1a2b3c4 1.4.0+fedcba9
			1.4.0+2026-12-22T09:30:00Z 1.4.0+fedcba9+2026-12-22T09:30:00Z
			1.4.0+2026-12-22T09:30:00.120Z
			1.4.0+2026-12-22T09:30:01Z 1.4.0+1a2b3c4+2026-12-22T09:30:01Z
			1.4.0+9 1.4.0+009
			1.4.0+9+2026-12-23T09:30:00Z
			1.4.0+10 1.4.0+10.1a2b3c4
			1.4.0+10+2026-12-21T09:30:00Z
			1.4.0+10+2026-12-22T09:30:00Z
			1.4.0+99999999999999999999
			1.4.0+build.9
			1.4.0+build.10
			1.4.0-3-g1a2b3c4 v1.4.0-3-gfedcba9 1.4.0-3-g1234567-dirty 1.4.0-3-g1a2b3c4.dirty 1.4.0-3-g1a2b3c4-SNAPSHOT
			1.4.0-3-g1a2b3c4+2026-12-22T09:30:00Z
			1.4.0-10-g0a2b3c4
			1.4.0.1
			1.4.0.999999999
			1.4.0.1000000000
			1.4.0.20261231093000
			1.4.0.Final
			1.4.1-rc1
			1.4.1
			1.10
			20261222-1
			20261222-12
			""".lines().toList();

	/** An order that agrees with the ranks for every pair is total. */
	@Test
	void orderIsTotal() {
		for (int rank = 0; rank < RANKS.size(); rank++) {
			for (int otherRank = 0; otherRank < RANKS.size(); otherRank++) {
				assertOrder(RANKS.get(rank), RANKS.get(otherRank), Integer.compare(rank, otherRank));
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "3f2a", "main", "1.9-", "3f2a+2026-12-22T09:30:00Z" })
	void otherNamesHaveNoOrder(String name) {
		for (String rank : RANKS) {
			assertOrder(name, rank, 0);
			assertOrder(rank, name, 0);
		}
	}

	private static void assertOrder(String releases, String others, int expected) {
		for (String release : releases.split(" ", -1)) {
			for (String other : others.split(" ", -1)) {
				assertThat(Integer.signum(ReleaseOrder.compare(release, other))).as("%s and %s", release, other)
					.isEqualTo(expected);
			}
		}
	}

}
