package dev.viewstamped.simulator.scenario.epoch;

import dev.viewstamped.simulator.naive.NaiveRule;
import dev.viewstamped.simulator.story.Story;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * D33: the paper numbers members by their addresses. A process that starts after another
 * member has moved orders the members differently, and so disagrees about the primary of
 * a view.
 * <p>
 * Our rule: each member has its own ID, and its address is only an attribute.
 */
class MemberAddressTests {

	private static final int A = 0;

	private static final int C = 2;

	/**
	 * A moves to an address that sorts after all others. C restarts and learns the new
	 * address, while the others still use the old one.
	 */
	@Test
	void memberThatMovesKeepsItsId() {
		Story.bootstrapped(3)
			.write()
			.succeeds()
			.happens((cluster) -> cluster.setAddress(A, "zone-b:8080"))
			.crash(C)
			.restart(C)
			.recovers(C)
			.write()
			.succeeds()
			.crash(A)
			.write()
			.succeeds()
			.restart(A)
			.recovers(A)
			.converges();
	}

	@Test
	@Tag("mutation")
	void numberingMembersByTheirAddressesIsCaught() {
		NaiveRule.replace("return this.members.get((int) (view % this.members.size())).memberId();", """
				List<Member> byAddress = new java.util.ArrayList<>(this.members);
				byAddress.sort(java.util.Comparator.comparing(Member::address));
				return byAddress.get((int) (view % byAddress.size())).memberId();
				""").isCaughtBy(getClass(), "memberThatMovesKeepsItsId", "LIVENESS");
	}

}
