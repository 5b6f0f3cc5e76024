package dev.viewstamped.sample.console;

import java.nio.file.Path;

import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.browser.Browser;
import dev.viewstamped.sample.browser.BrowserTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for finding and correcting entries in the console. Each test changes other
 * entries.
 */
@BrowserTest
class EntryConsoleTests {

	private static final String KEYS = "tbody td:first-child";

	@SuppressWarnings("NullAway.Init")
	private static ShopGroup group;

	@BeforeAll
	static void startGroup(@TempDir Path directory) {
		group = new ShopGroup(directory, "--management.endpoint.vr.allow-corrections=true");
		group.bean(VrOperations.class).execute(new Shop.ImportOrders(120));
	}

	@AfterAll
	static void stopGroup() {
		group.close();
	}

	@Test
	void operatorFindsACustomerCorrectsAnOrderAndMeetsAConflict(Browser browser) {
		browser.open(group.console(0, "maps/orders"));
		choose(browser, "Search by", "customer");
		browser.fill("Indexed value", "Barbara Liskov" + Keys.ENTER);
		browser.awaitText(".page-header", "the index customer");
		browser.awaitText("table", "A-1117");
		assertThat(browser.text("tbody td:nth-child(2)").lines()).hasSize(24)
			.allMatch((value) -> value.contains("Barbara Liskov"));
		browser.checkAccessibility("entries-by-index");
		String firstOperator = browser.driver().getWindowHandle();
		browser.press("Correct A-1002");
		change(browser, "1880", "990");
		browser.press("Review");
		browser.awaitText("dialog del", "\"cents\": 1880");
		assertThat(browser.text("dialog ins")).isEqualToIgnoringWhitespace("\"cents\": 990");
		browser.checkAccessibility("entry-review");

		browser.openTab(group.console(1, "maps/orders?key=A-1002"));
		browser.press("Correct A-1002");
		change(browser, "Barbara Liskov", "Barbara H. Liskov");
		save(browser);
		browser.awaitText("table", "Barbara H. Liskov");

		browser.switchTo(firstOperator);
		browser.press("Save");
		browser.awaitText("dialog", "The entry has changed since you opened it");
		assertThat(browser.text("dialog mark")).contains("Barbara H. Liskov");
		assertThat(stored("orders", "A-1002")).contains("Barbara H. Liskov", "1880");
		browser.checkAccessibility("entry-conflict");
		change(browser, "Barbara Liskov", "Barbara H. Liskov");
		save(browser);
		browser.awaitNoText("table", "A-1002");
		assertThat(stored("orders", "A-1002")).contains("Barbara H. Liskov", "990");
		browser.press("Overview");
		browser.awaitText(".timeline", "Replaced an entry of the map 'orders'");
	}

	@Test
	void pagesOfASearchLeadBack(Browser browser) {
		browser.open(group.console(0, "maps/orders"));
		choose(browser, "Comparison", "range");
		choose(browser, "Order", "descending");
		browser.fill("Start", "A-1006");
		browser.fill("End", "A-1116" + Keys.ENTER);
		awaitFirstKey(browser, "A-1115");
		browser.press("Next page");
		awaitFirstKey(browser, "A-1065");
		browser.press("Next page");
		awaitFirstKey(browser, "A-1015");
		assertThat(browser.text(KEYS)).endsWith("\"A-1006\"");
		browser.press("Previous page");
		awaitFirstKey(browser, "A-1065");
		browser.press("Previous page");
		awaitFirstKey(browser, "A-1115");
		assertThat(browser.text("main footer")).doesNotContain("Previous page");
	}

	@Test
	void correctionKeepsDigitsAndExplainsARefusal(Browser browser) {
		browser.open(group.console(0, "maps/prices"));
		browser.press("Correct 1.50");
		change(browser, "19.90,", "21.00");
		browser.press("Review");
		browser.awaitText("dialog .banner", "JSON");
		change(browser, "21.00", "21.00, \"prize\": 1,");
		browser.press("Review");
		browser.press("Save");
		browser.awaitText("dialog .banner", "$.prize would be lost");
		browser.press("Back");
		change(browser, "\"prize\": 1,", "");
		save(browser);
		browser.awaitText("table", "{\"total\":12345678901234567.89,\"price\":21.00,\"count\":9223372036854775807}");
	}

	@Test
	void entryIsDeletedAndMarkupIsText(Browser browser) {
		browser.open(group.console(0, "maps/orders?key=A-1000"));
		browser.press("Delete A-1000");
		browser.awaitText("dialog", Shop.MARKUP);
		browser.press("Delete");
		browser.awaitText("No entry matches");
		assertThat(group.get("/maps/orders?key=A-1000").get("entries")).isEmpty();
	}

	private static void choose(Browser browser, String label, String value) {
		browser.find("option[value=" + value + "]");
		browser.field(label).findElement(By.cssSelector("option[value=" + value + "]")).click();
	}

	private static void change(Browser browser, String old, String replacement) {
		String text = String.valueOf(browser.field("New value").getDomProperty("value"));
		assertThat(text).contains(old);
		browser.fill("New value", text.replace(old, replacement));
	}

	private static void save(Browser browser) {
		browser.press("Review");
		browser.press("Save");
		browser.awaitText(".toasts", "The entry was replaced");
	}

	private static void awaitFirstKey(Browser browser, String key) {
		browser.await().untilAsserted(() -> assertThat(browser.text(KEYS)).startsWith("\"" + key + "\""));
	}

	private static String stored(String map, String key) {
		return group.get("/entries/" + map + "?key=" + key).toString();
	}

}
