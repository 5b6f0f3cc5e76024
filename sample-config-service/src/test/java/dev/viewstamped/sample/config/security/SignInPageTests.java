package dev.viewstamped.sample.config.security;

import dev.viewstamped.sample.browser.Browser;
import dev.viewstamped.sample.browser.BrowserTest;
import org.junit.jupiter.api.Test;

import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SignInPage} in a real browser.
 */
@BrowserTest
@SecuredServiceTest
class SignInPageTests {

	@Test
	void operatorSignsInAndArrivesAtTheLinkedPage(Browser browser, @LocalServerPort int port) {
		String page = "http://localhost:" + port + "/vr-console/#/backups";
		browser.open(page);
		signIn(browser, "wrong");
		browser.awaitText("The user name or the password is wrong.");
		browser.checkAccessibility("sign-in");
		signIn(browser, "password");
		browser.awaitText("Backup files");
		assertThat(browser.driver().getCurrentUrl()).isEqualTo(page);
		browser.driver().manage().deleteAllCookies();
	}

	@Test
	void staleFormAndMissingRoleAreExplained(Browser browser, @LocalServerPort int port) {
		browser.open("http://localhost:" + port + "/vr-console/");
		browser.field("User name");
		browser.driver().manage().deleteAllCookies();
		signIn(browser, "password");
		browser.awaitText(".banner", "The form had expired");
		browser.fill("User name", "reader");
		browser.fill("Password", "password");
		browser.press("Sign in");
		browser.awaitText(".banner", "Only an operator");
		browser.checkAccessibility("sign-in-denied");
		signIn(browser, "password");
		browser.awaitText("Backup files");
	}

	private static void signIn(Browser browser, String password) {
		browser.fill("User name", "root");
		browser.fill("Password", password);
		browser.press("Sign in");
	}

}
