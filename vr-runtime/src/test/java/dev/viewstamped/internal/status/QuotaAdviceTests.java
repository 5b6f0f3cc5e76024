package dev.viewstamped.internal.status;

import org.junit.jupiter.api.Test;

import dev.viewstamped.internal.protocol.model.QuotaSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link QuotaAdvice}.
 */
class QuotaAdviceTests {

	@Test
	void optionIsNamedOnlyIfTheHeapIsASmallPartOfTheContainer() {
		assertThat(QuotaAdvice.text(new JvmMemory(256L << 20, 1L << 30))).contains("256 of the 1024 MB",
				"up to 721 MB");
		assertThat(QuotaAdvice.text(new JvmMemory(700L << 20, 1L << 30))).doesNotContain("-Xmx");
		assertThat(QuotaAdvice.text(new JvmMemory(256L << 20, 0))).doesNotContain("-Xmx");
	}

	@Test
	void adviceNamesTheMemberAndFitsItsReason() {
		assertThat(QuotaAdvice.of(new QuotaSource(1, QuotaSource.Reason.HEAP))).contains("Member 1",
				"increase the heap");
		assertThat(QuotaAdvice.of(new QuotaSource(2, QuotaSource.Reason.TEMPORARY_DIRECTORY)))
			.contains("Member 2", "java.io.tmpdir")
			.doesNotContain("heap");
		assertThat(QuotaAdvice.of(new QuotaSource(2, QuotaSource.Reason.VOLUME))).contains("enlarge the volume")
			.doesNotContain("heap");
		assertThat(QuotaAdvice.of(new QuotaSource(2, QuotaSource.Reason.SETTING))).contains("vr.limits.state-size")
			.doesNotContain("heap");
	}

}
