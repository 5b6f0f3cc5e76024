package dev.viewstamped.sample.browser;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that the checks of {@link Browser} can fail.
 */
@BrowserTest
class BrowserTests {

	@Test
	void scriptErrorIsReported(Browser browser) {
		browser.open("data:text/html,<script>missing()</script>");
		assertThatExceptionOfType(AssertionError.class).isThrownBy(browser::checkLog)
			.withMessageContaining("missing is not defined");
	}

	@Test
	void violationOfContentSecurityPolicyIsReported(Browser browser) {
		browser.open("data:text/html,<meta http-equiv=Content-Security-Policy content=\"default-src 'self'\">"
				+ "<p style='color: red'>Text");
		assertThatExceptionOfType(AssertionError.class).isThrownBy(browser::checkLog)
			.withMessageContaining("Content Security Policy");
	}

	@Test
	void accessibilityViolationIsReported(Browser browser) {
		browser.open("data:text/html,<button></button>");
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> browser.checkAccessibility("unnamed-button"))
			.withMessageContaining("button-name");
	}

}
