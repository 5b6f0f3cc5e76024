package dev.viewstamped.sample.config.pages;

import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import dev.viewstamped.sample.browser.Browser;
import dev.viewstamped.sample.browser.BrowserTest;
import dev.viewstamped.sample.config.Http;
import dev.viewstamped.sample.config.ServiceTest;
import dev.viewstamped.test.EmbeddedVr;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpHeaders;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the configuration pages. Each uses applications of its own.
 */
@BrowserTest
@SpringBootTest(webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "vr.storage.mode=memory", "config.secrets.keys.test=" + ServiceTest.ENCRYPTION_KEY,
				"config.security.users.reader.password={noop}" + PagesTests.PASSWORD,
				"config.security.users.reader.roles=reader:browsed,reader:large",
				"config.security.users.editor.password={noop}" + PagesTests.PASSWORD,
				"config.security.users.editor.roles=editor:*",
				"config.security.users.operator.password={noop}" + PagesTests.PASSWORD,
				"config.security.users.operator.roles=operator:*" })
@EmbeddedVr
@Tag("thorough")
class PagesTests {

	static final String PASSWORD = "password-of-the-tests";

	private static final String MARKUP = "<b id=\"markup\">bold</b>";

	private final String baseUrl;

	private final Http http;

	PagesTests(@LocalServerPort int port) {
		this.baseUrl = "http://localhost:" + port;
		this.http = new Http(this.baseUrl);
	}

	@Test
	void secondOfTwoEditorsSeesConflictAndLosesNothing(Browser browser) {
		put("conflict", Map.of("timeout", "10s", "retries", "1"));
		open(browser, "editor", "configs/conflict/prod");
		edit(browser, "retries", "3");
		browser.press("Edit timeout");
		browser.fill("Value", "20s");
		browser.checkAccessibility("editor");
		put("conflict", Map.of("timeout", "30s"));
		browser.awaitText("table", "30s");
		assertThat(browser.driver().switchTo().activeElement()).isEqualTo(browser.field("Value"));
		browser.press("Stage change");
		browser.awaitText("table", "Conflict");
		browser.checkAccessibility("keys");
		browser.press("Review and save");
		browser.fill("Comment", "Be patient");
		browser.driver().navigate().refresh();
		browser.awaitText(".comparison .value", "10s\n30s\n20s");
		browser.checkAccessibility("conflict");
		browser.press("Merge by hand");
		browser.fill("Value", "25s");
		browser.checkAccessibility("merge");
		browser.press("Stage change");
		browser.press("Save 2 changes");
		browser.awaitText("Saved 2 changes");
		JsonNode timeout = entry("conflict", "timeout");
		assertThat(timeout.get("value").asString()).isEqualTo("25s");
		assertThat(timeout.get("comment").asString()).isEqualTo("Be patient");
		assertThat(timeout.get("revision")).isEqualTo(entry("conflict", "retries").get("revision"));
	}

	@Test
	void serverRefusesChangeWhoseConflictThePageHasNotSeen(Browser browser) {
		put("unseen", Map.of("timeout", "10s"));
		open(browser, "editor", "configs/unseen/prod");
		edit(browser, "timeout", "20s");
		browser.press("Review and save");
		browser.script("""
				const fetch = window.fetch;
				window.fetch = async (url, options) => {
					if (options.method === 'POST') {
						window.fetch = fetch;
						await new Promise((resolve) => window.proceed = resolve);
					}
					return fetch(url, options);
				};
				""");
		browser.press("Save 1 change");
		browser.await().until(() -> Boolean.TRUE.equals(browser.script("return 'proceed' in window")));
		put("unseen", Map.of("timeout", "30s"));
		browser.script("proceed()");
		browser.press("Keep mine");
		assertThat(value("unseen", "timeout")).isEqualTo("30s");
		browser.press("Save 1 change");
		browser.awaitText("Saved 1 change");
		assertThat(value("unseen", "timeout")).isEqualTo("20s");
	}

	@Test
	void editSurvivesClosedDialogDeadReplicaExpiredSessionAndLostAnswer(Browser browser) {
		put("survival", Map.of("timeout", "10s"));
		open(browser, "editor", "configs/survival/prod");
		browser.press("Edit timeout");
		browser.fill("Value", "20s");
		browser.type(Keys.ESCAPE);
		browser.press("Edit timeout");
		browser.press("Stage change");
		browser.press("Review and save");
		browser.script("window.realFetch = fetch; window.fetch = () => Promise.reject(new TypeError('Refused'))");
		browser.press("Save 1 change");
		browser.awaitText("Member 0 does not answer");
		browser.driver().manage().deleteAllCookies();
		browser.script("window.fetch = realFetch");
		browser.awaitText("Your session has expired");
		browser.checkAccessibility("expired");
		String tab = browser.driver().getWindowHandle();
		browser.openTab("about:blank");
		open(browser, "editor", "");
		browser.switchTo(tab);
		browser.script("""
				const fetch = window.fetch;
				window.fetch = async (url, options) => {
					const response = await fetch(url, options);
					if (options.method === 'POST') {
						window.fetch = fetch;
						throw new TypeError('The answer is lost');
					}
					return response;
				};
				""");
		browser.press("Save 1 change");
		browser.press("Try again");
		browser.awaitText("Saved 1 change");
		assertThat(value("survival", "timeout")).isEqualTo("20s");
		assertThat(entry("survival", "timeout").get("version").asInt()).isEqualTo(2);
	}

	@Test
	void importAppliesOnlyThePlanOfItsDryRun(Browser browser) {
		put("imported", Map.of("mode", "old"));
		open(browser, "editor", "import?application=imported&profile=prod");
		browser.fill("Or paste the text", "mode: [");
		browser.press("Dry run");
		browser.awaitText("[role=alert]", "line");
		browser.fill("Or paste the text", "mode: new\nversion: 1.10");
		browser.press("Dry run");
		browser.awaitText("1 to add, 1 to change");
		assertThat(browser.text(".warnings")).contains("version");
		assertThat(browser.text(".diff > *")).isEqualTo("old\nnew\n1.1");
		assertThat(value("imported", "mode")).isEqualTo("old");
		browser.checkAccessibility("import");
		put("imported", Map.of("mode", "newer"));
		browser.press("Import 2 changes");
		browser.awaitText("has changed since the dry run");
		browser.press("Dry run");
		browser.awaitText(".diff", "newer");
		browser.press("Import 2 changes");
		browser.awaitText("Imported 2 changes");
		assertThat(value("imported", "mode")).isEqualTo("new");
	}

	@Test
	void directoryIsImportedAndExported(Browser browser, @TempDir Path directory) throws IOException {
		Path archive = directory.resolve("upload.zip");
		try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
			zip.putNextEntry(new ZipEntry("zipped-prod.properties"));
			zip.write("mode=zipped".getBytes(StandardCharsets.UTF_8));
		}
		open(browser, "editor", "import");
		browser.field("File").sendKeys(archive.toString());
		browser.press("Dry run");
		browser.press("Import 1 change");
		browser.awaitText("h1", "zipped / prod");
		browser.driver()
			.executeCdpCommand("Browser.setDownloadBehavior",
					Map.of("behavior", "allow", "downloadPath", directory.toString()));
		browser.press("Export");
		browser.checkAccessibility("export");
		browser.press("Download");
		browser.await()
			.untilAsserted(() -> assertThat(directory.resolve("zipped-prod.yml")).content().contains("mode: zipped"));
	}

	@Test
	void chosenFileProposesItsProfileAndMessagesNameTheFields(Browser browser, @TempDir Path directory)
			throws IOException {
		Path file = Files.writeString(directory.resolve("application-eu-west.properties"), "city=Köln");
		open(browser, "editor", "import?application=chosen");
		browser.field("File").sendKeys(file.toString());
		browser.press("Dry run");
		browser.awaitText(".warnings", "Enter UTF-8 in the option \"Charset of properties files\"");
		assertThat(browser.field("Profile").getDomProperty("value")).isEqualTo("eu-west");
		browser.press("More options");
		browser.fill("Charset of properties files", "UTF-8");
		browser.press("Remove file");
		browser.field("File").sendKeys(file.toString());
		browser.press("Dry run");
		browser.awaitText(".warnings", "looks like UTF-8");
	}

	@Test
	void listsStayWholeAndTypedKeysAreTrimmed(Browser browser) {
		this.http.send("POST", "/api/v1/import/lists/default?format=yaml", "{hosts: [a, b], max-size: 1}",
				credentials());
		put("lists", Map.of("hosts[0]", "c", "maxSize", "2"));
		open(browser, "editor", "configs/lists/prod");
		browser.press("Effective");
		browser.awaitText("table", "as hosts[1] in lists / default");
		assertThat(browser.text("tbody .key")).isEqualTo("hosts[0]\nmaxSize");
		browser.checkAccessibility("effective-lists");
		browser.open(this.baseUrl + "/#/configs/lists/default");
		browser.press("Add a key");
		browser.fill("Key", "max-size ");
		browser.press("Stage change");
		browser.awaitText("dialog", "already exists");
		browser.press("Cancel");
		browser.press("Delete hosts[0]");
		browser.press("Review and save");
		browser.press("Save 1 change");
		browser.awaitText("would lack the element [0]");
		browser.open(this.baseUrl + "/#/configs/lists/default");
		browser.press("Discard the change to hosts[0]");
	}

	@Test
	void rollbackRestoreAndUndoAreNewRevisions(Browser browser) {
		long first = put("rollback", Map.of("timeout", "10s"));
		put("rollback", Map.of("timeout", "20s"));
		open(browser, "operator", "configs/rollback/prod/timeout");
		browser.awaitText(".versions", "20s");
		browser.checkAccessibility("entry");
		browser.press("Roll back to revision " + first);
		browser.checkAccessibility("rollback");
		browser.press("Roll back");
		browser.awaitText(".value", "10s");
		assertThat(entry("rollback", "timeout").get("version").asInt()).isEqualTo(3);
		browser.press("Delete");
		browser.press("Review and save");
		browser.press("Save 1 change");
		browser.press("Deleted");
		browser.awaitText("table", "timeout");
		browser.checkAccessibility("deleted");
		browser.press("Restore timeout");
		browser.press("Restore");
		browser.awaitText("No deleted keys");
		long mistake = put("rollback", Map.of("timeout", "0s", "retries", "0"));
		browser.open(this.baseUrl + "/#/audit?application=rollback");
		browser.awaitText("table", "retries");
		browser.checkAccessibility("audit");
		browser.press("Undo revision " + mistake);
		browser.awaitText("dialog .diff .added", "10s");
		browser.checkAccessibility("undo");
		browser.press("Undo");
		browser.awaitText("Undone");
		assertThat(value("rollback", "timeout")).isEqualTo("10s");
		browser.open(this.baseUrl + "/#/configs/rollback/prod/timeout");
		browser.awaitText(".versions", "0s");
		browser.press("Prune history");
		browser.fill("Earlier versions to keep for each key", "0");
		browser.checkAccessibility("prune");
		browser.press("Prune");
		browser.awaitText("Discarded 6 versions");
	}

	@Test
	void secretIsAddedByKeyboardNeverStoredInBrowserAndRevealed(Browser browser) {
		open(browser, "operator", "configs/vault/prod");
		browser.tabTo("Add a key");
		browser.type(Keys.ENTER, "spring.profiles.active");
		browser.awaitText("dialog", "keeps Spring Cloud Config clients from starting");
		browser.fill("Key", "password");
		browser.type(Keys.TAB, "planted-text", Keys.TAB, Keys.SPACE);
		browser.checkAccessibility("add");
		browser.type(Keys.ENTER);
		browser.tabTo("Review and save");
		browser.type(Keys.ENTER);
		browser.tabTo("Save 1 change");
		assertThat(browser.script("return JSON.stringify(sessionStorage) + document.body.innerHTML")).asString()
			.contains("password")
			.doesNotContain("planted-text");
		browser.type(Keys.ENTER);
		browser.press("password");
		browser.press("Reveal");
		browser.awaitText("dialog", "audit log");
		browser.press("Reveal");
		browser.awaitText("dialog", "planted-text");
		browser.checkAccessibility("reveal");
	}

	@Test
	void markupIsTextAndAwkwardKeysWork(Browser browser) {
		List<String> keys = List.of("..", "a/b%2F;c#d?e", MARKUP + "k".repeat(250 - MARKUP.length()));
		open(browser, "editor", "");
		for (String key : keys) {
			long first = put("awkward", Map.of(key, MARKUP));
			put("awkward", Map.of(key, MARKUP + " again"));
			browser.open(this.baseUrl + "/#/configs/awkward/prod");
			browser.press(key);
			browser.press("Roll back to revision " + first);
			browser.press("Roll back");
			browser.await().untilAsserted(() -> assertThat(browser.text(".value")).isEqualTo(MARKUP));
			assertThat(browser.text("h1")).isEqualTo(key);
			assertThat(browser.text("#markup")).isEmpty();
		}
		browser.press("Search");
		browser.fill("Text to find", "<b id" + Keys.ENTER);
		browser.awaitText("table", MARKUP);
		assertThat(browser.text("#markup")).isEmpty();
		browser.checkAccessibility("search");
	}

	@Test
	void readerBrowsesAndIsOfferedNoEdits(Browser browser) {
		long first = put("browsed", Map.of("timeout", "10s"));
		put("browsed", Map.of("timeout", "20s"));
		this.http.put("/api/v1/configs/browsed/default/timeout", "5s", credentials());
		open(browser, "reader", "");
		browser.awaitText("browsed / prod");
		assertThat(browser.text(".shell-status")).contains("Member 0", "reader");
		browser.checkAccessibility("home");
		browser.press("Applications");
		browser.fill("Filter applications", "browsed");
		browser.awaitText("1 application");
		browser.checkAccessibility("applications");
		browser.press("browsed / prod");
		browser.awaitText("table", "20s");
		assertThat(browser.text("main button, main .page-header a")).isEqualTo("Export");
		browser.press("Effective");
		browser.awaitText(".overridden", "5s");
		browser.checkAccessibility("effective");
		browser.press("timeout");
		browser.awaitText(".versions", "Revision " + first);
		assertThat(browser.text("main button")).isEmpty();
		assertThat(browser.text(".shell-nav a")).isEqualTo("Home\nApplications\nSearch\nOpenAPI");
		browser.open(this.baseUrl + "/#/configs/other/prod");
		browser.awaitText("You may not see this page");
		browser.press("Sign out");
		browser.awaitText("You have signed out");
		browser.open(this.baseUrl + "/#/configs");
		browser.field("User name");
	}

	@Test
	void largeSourceIsPagedAndFiltered(Browser browser) {
		put("large",
				IntStream.range(0, 250)
					.boxed()
					.collect(Collectors.toMap("key-%03d"::formatted, "value-%d"::formatted)));
		open(browser, "reader", "configs/large/prod");
		browser.press("Next");
		browser.awaitText("101 to 200 of 250");
		browser.fill("Filter keys and values", "VALUE-249");
		assertThat(browser.text("tbody .key")).isEqualTo("key-249");
	}

	private void open(Browser browser, String user, String page) {
		browser.open(this.baseUrl + "/#/" + page);
		browser.fill("User name", user);
		browser.fill("Password", PASSWORD + Keys.ENTER);
		browser.awaitText(".shell-status", "live");
	}

	private static void edit(Browser browser, String key, String value) {
		browser.press("Edit " + key);
		browser.fill("Value", value);
		browser.press("Stage change");
	}

	/** Write keys of the profile "prod" as someone else, and return the revision. */
	private long put(String application, Map<String, String> values) {
		List<Map<String, String>> changes = values.entrySet()
			.stream()
			.map((value) -> Map.of("application", application, "profile", "prod", "key", value.getKey(), "value",
					value.getValue()))
			.toList();
		HttpResponse<String> response = this.http.send("POST", "/api/v1/changes",
				JsonMapper.shared().writeValueAsString(Map.of("changes", changes, "comment", MARKUP)), credentials());
		assertThat(response.statusCode()).isEqualTo(200);
		return Http.json(response).get("revision").asLong();
	}

	private JsonNode entry(String application, String key) {
		return Http.json(this.http.get("/api/v1/configs/" + application + "/prod/" + key, credentials()));
	}

	private String value(String application, String key) {
		return entry(application, key).get("value").asString();
	}

	private static String[] credentials() {
		return new String[] { HttpHeaders.AUTHORIZATION,
				"Basic " + HttpHeaders.encodeBasicAuth("operator", PASSWORD, StandardCharsets.UTF_8) };
	}

}
