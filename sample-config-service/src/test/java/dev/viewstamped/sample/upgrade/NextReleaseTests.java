package dev.viewstamped.sample.upgrade;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Reports at once when a change breaks the patch that {@link UpgradeVerification} needs.
 */
class NextReleaseTests {

	@Test
	void patchAppliesToTheWorkingTree() {
		assertThatNoException().as("Adapt next-release.patch to the changed sources")
			.isThrownBy(NextRelease::checkPatch);
	}

}
