package dev.viewstamped.faults;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import dev.viewstamped.SourceTree;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Reports at once when a change breaks the patch of {@code verification/chaos --broken}.
 */
class BrokenBuildTests {

	@Test
	void patchAppliesToTheWorkingTree() throws IOException, InterruptedException {
		Process git = new ProcessBuilder("git", "apply", "--check", "verification/lose-writes.patch")
			.directory(SourceTree.ROOT.toFile())
			.redirectErrorStream(true)
			.start();
		String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(git.waitFor()).as(output).isZero();
	}

}
