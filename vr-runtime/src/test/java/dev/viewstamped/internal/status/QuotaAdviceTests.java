package dev.viewstamped.internal.status;

import org.junit.jupiter.api.Test;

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

}
