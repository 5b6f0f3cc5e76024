package dev.viewstamped.internal.status;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link QuotaAdvice}.
 */
class QuotaAdviceTests {

	@Test
	void optionIsNamedOnlyIfTheHeapIsASmallPartOfTheContainer() {
		assertThat(QuotaAdvice.text(256L << 20, 1L << 30)).contains("256 of the 1024 MB", "-XX:MaxRAMPercentage=70");
		assertThat(QuotaAdvice.text(700L << 20, 1L << 30)).doesNotContain("MaxRAMPercentage");
		assertThat(QuotaAdvice.text(256L << 20, 0)).doesNotContain("MaxRAMPercentage");
	}

}
