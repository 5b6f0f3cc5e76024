package dev.viewstamped.sample.console;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import dev.viewstamped.HeldLock;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.VrOperations;
import dev.viewstamped.sample.browser.Browser;
import dev.viewstamped.sample.browser.BrowserTest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the console's pages. They share one group, and each leaves it healthy. States
 * that would need another group are shown by changing the endpoint's answers in the
 * browser.
 */
@BrowserTest
@TestMethodOrder(OrderAnnotation.class)
class ConsoleTests {

	private static final String HEALTHY = "Healthy: 3 of 3, can lose 1";

	private static final String AT_RISK = "At risk: 2 of 3, can lose none";

	private static final String PARKED = "[aria-label^=Parked]";

	@SuppressWarnings("NullAway.Init")
	private static ShopGroup group;

	@BeforeAll
	static void startGroup(@TempDir Path directory) {
		group = new ShopGroup(directory);
		group.bean(VrOperations.class).execute(new Shop.ImportOrders(55));
	}

	@AfterAll
	static void stopGroup() {
		group.close();
	}

	/**
	 * With {@code -Dconsole.picture=<file>}, this test lets the charts fill and saves the
	 * picture for the README.
	 */
	@Test
	@Order(1)
	void newcomerSeesFailoverOnPageThatPrimaryServes(Browser browser) throws IOException {
		String picture = System.getProperty("console.picture");
		open(browser, group.primary(), "overview", HEALTHY);
		browser.press("Start writing");
		browser.awaitText("Stops by itself");
		if (picture != null) {
			// Until the cold start has left the charts
			awaitLoad(browser, 75);
		}
		browser.press("Crash the primary");
		browser.awaitText("h1", AT_RISK);
		browser.awaitText(".timeline", "Writes paused");
		if (picture != null) {
			awaitLoad(browser, 12);
			Files.copy(browser.screenshot("readme"), Path.of(picture), StandardCopyOption.REPLACE_EXISTING);
		}
		browser.checkAccessibility("overview-failover");
		browser.press("Stop writing");
		browser.find(".demo li:last-child button").click();
		checkDialog(browser, "Show as table", "Commands per second");
		browser.awaitText("h1", HEALTHY);
		checkDialog(browser, "Crash member 0", "This member serves the page");
		checkDialog(browser, "Show all", "formed the group");
	}

	/** Open a dialog, check it, and close it by keyboard. */
	private static void checkDialog(Browser browser, String button, String expectedText) {
		browser.press(button);
		browser.awaitText("dialog", expectedText);
		assertThat(browser.text("body")).doesNotContain("NaN", "undefined");
		browser.checkAccessibility("dialog-" + button.toLowerCase(Locale.ROOT).replaceAll("\\W+", "-"));
		browser.type(Keys.ESCAPE);
		browser.awaitNoText("dialog", expectedText);
	}

	private static void awaitLoad(Browser browser, int seconds) {
		int samples = group.get("/activity").get("samples").size() + seconds;
		browser.await()
			.atMost(Duration.ofMinutes(2))
			.pollInterval(Duration.ofMillis(500))
			.until(() -> group.get("/activity").get("samples").size() >= samples);
	}

	@Test
	@Order(2)
	void survivorShowsFailoverWhilePageOfDeadReplicaSaysSoAndReconnects(Browser browser) {
		open(browser, 0, "overview", HEALTHY);
		browser.script("window.loadedOnce = true");
		String survivorsTab = browser.driver().getWindowHandle();
		if (group.primary() == 0) {
			group.post("/leadership-transfer");
		}
		int primary = browser.await().until(group::primary, (memberId) -> memberId > 0);
		String primarysTab = browser.openTab(group.console(primary, "maps"));
		browser.awaitText("Member " + primary + " at op");
		browser.script("window.loadedOnce = true");
		browser.switchTo(survivorsTab);
		browser.awaitText(".picture .primary .id", String.valueOf(primary));

		long start = System.nanoTime();
		group.post("/demo/crash/" + primary);
		browser.awaitText("h1", AT_RISK);
		System.out.printf("The console showed the failover after %d ms%n", (System.nanoTime() - start) / 1_000_000);
		assertThat(browser.text(".picture .unreachable .id")).isEqualTo(String.valueOf(primary));
		assertThat(browser.text(".picture .primary .id")).matches("[012]").isNotEqualTo(String.valueOf(primary));
		assertThat(browser.script("return window.loadedOnce")).isEqualTo(true);

		browser.switchTo(primarysTab);
		browser.awaitText("Member " + primary + " does not answer");
		assertThat(browser.text(".banner")).containsPattern("Last update \\d+ s ago");
		assertThat(browser.script("return [...document.querySelectorAll('.banner a')].map((link) => link.href)"))
			.isEqualTo(List.of(group.console(0, "maps"), group.console(3 - primary, "maps")));
		browser.checkAccessibility("replica-died");
		group.post("/demo/restart/" + primary);
		browser.awaitNoText("main", "does not answer");
		browser.press("Overview");
		browser.awaitText("h1", HEALTHY);
		assertThat(browser.script("return window.loadedOnce")).isEqualTo(true);
	}

	@Test
	@Order(Integer.MAX_VALUE)
	void memberIsReplacedByKeyboardAlone(Browser browser) {
		open(browser, 0, "overview", HEALTHY);
		browser.tabTo("Members");
		browser.type(Keys.ENTER);
		browser.tabTo("Replace member 2");
		browser.type(Keys.ENTER);
		browser.awaitText("dialog", "--vr.join=localhost:");
		browser.checkAccessibility("members-replace-waiting");
		String standby = group.startStandby();
		browser.tabTo(standby);
		browser.type(Keys.SPACE);
		browser.awaitText(".comparison > :last-child", "Can lose 1");
		browser.tabTo("Type config to confirm");
		browser.type("confi", Keys.ENTER);
		browser.checkAccessibility("members-replace");
		assertThat(group.get("/reconfiguration").get("state").stringValue()).isEqualTo("none");
		browser.type("g", Keys.ENTER);
		browser.awaitText("The change to epoch 1 is complete");
		browser.awaitText("[aria-label=Members]", standby);
		assertThat(group.get("/epoch").get("configuration").findValues("memberId")).map(JsonNode::asInt)
			.containsExactly(0, 1, 3);
		awaitFocusInPage(browser);
		browser.checkAccessibility("members");
		open(browser, 2, "overview", "Retired: this replica has left the group");
		for (String page : List.of("Members", "Backup files", "Maps", "Timers")) {
			browser.press(page);
			browser.await().until(() -> String.valueOf(browser.driver().getTitle()).startsWith(page));
			assertThat(browser.text("main h1, main table, main button"))
				.isEqualTo("Retired: this replica has left the group");
		}
		browser.checkAccessibility("retired");
	}

	@Test
	void focusReturnsToThePageIfTheRowOfADialogIsGone(Browser browser) {
		open(browser, 0, "members", "Members");
		showGroup(browser, 4, 4, "");
		browser.press("Replace member 3");
		browser.awaitText("dialog", "Member 3 at config-3:8080 leaves");
		showGroup(browser, 3, 3, "");
		browser.awaitNoText("[aria-label=Members]", "config-3");
		browser.type(Keys.ESCAPE);
		awaitFocusInPage(browser);
	}

	private static void awaitFocusInPage(Browser browser) {
		browser.await()
			.until(() -> browser.script("return document.activeElement.closest('main') !== null"),
					Boolean.TRUE::equals);
	}

	@Test
	void parkedTimersAndEventsAreRetriedAndDiscarded(Browser browser) {
		group.bean(VrOperations.class).execute(new Shop.PlaceOrder("A-1002"));
		group.bean(VrOperations.class).execute(new Shop.PlaceOrder(Shop.MARKUP));
		browser.await()
			.until(() -> group.get("/timers/parked").get("timers").size() == 2
					&& group.get("/events/parked").get("events").size() == 2);
		Shop.paid.add("A-1002");
		retryOneAndDiscardTheOther(browser, "timers", "No timer is parked");
		retryOneAndDiscardTheOther(browser, "outbox", "No event is parked");
		browser.await().until(() -> !Shop.confirmed.isEmpty());
		assertThat(Shop.confirmed).containsExactly("A-1002");
		assertThat(group.get("/maps/shop/shipments").findValuesAsString("key")).containsExactly("A-1002");
	}

	private static void retryOneAndDiscardTheOther(Browser browser, String page, String empty) {
		browser.open(group.console(0, page));
		browser.awaitText(PARKED, "The order " + Shop.MARKUP + " has not been paid");
		browser.checkAccessibility(page);
		browser.find(PARKED + " tr:first-child [aria-label^=Retry]").click();
		browser.awaitNoText(PARKED, "A-1002");
		browser.find(PARKED + " [aria-label^=Discard]").click();
		browser.checkAccessibility(page + "-discard");
		browser.press("Discard");
		browser.awaitText(empty);
	}

	@Test
	void entriesArePagedAndMarkupIsText(Browser browser) {
		open(browser, 0, "maps", "Maps");
		browser.awaitText("shop/shipments");
		answer(browser, "/vr/maps",
				"body.maps.push({ ...body.maps[0], name: 'carts', kind: 'undeclared', entries: 2500, bytes: 110280 })");
		browser.awaitText("table", "Undeclared");
		browser.checkAccessibility("maps");
		checkDialog(browser, "Drop carts", "This removes 2,500 entries");
		browser.press("orders");
		browser.awaitText("table", "\"customer\":\"" + Shop.MARKUP + "\"");
		assertThat(browser.script("return document.getElementById('markup')")).isNull();
		browser.press("Next page");
		browser.awaitText("table", "A-1054");
		assertThat(browser.text("table")).doesNotContain("A-1049");
		browser.checkAccessibility("map-entries");
		browser.find("[role=search] input").sendKeys("A-1049", Keys.ENTER);
		browser.awaitNoText("main", "A-1054");
		browser.awaitText("table", "A-1049");
		lookUp(browser, "\"A-1007\"");
		open(browser, 0, "maps/%3Cb%3E", "<b>");
		browser.awaitText(".banner", "There is no map named '<b>'");
		open(browser, 0, "maps/a%2F..%2Forders", "This page cannot be shown");
	}

	@Test
	void numbersHaveTheirStoredDigits(Browser browser) {
		open(browser, 0, "maps/prices", "prices");
		browser.awaitText("table", "{\"total\":12345678901234567.89,\"price\":19.90,\"count\":9223372036854775807}");
		lookUp(browser, browser.text("td:first-child"));
		assertThat(browser.text("td:first-child")).isEqualTo("1.50");
	}

	private static void lookUp(Browser browser, String key) {
		browser.fill("Key", key + Keys.ENTER);
		browser.await()
			.until(() -> String.valueOf(browser.driver().getCurrentUrl())
				.endsWith(URLEncoder.encode(key, StandardCharsets.UTF_8)));
		browser.await().untilAsserted(() -> assertThat(browser.text("td:first-child")).isEqualTo(key));
	}

	@Test
	void doubleClickActsOnceAndMaskedTimersAreToldApart(Browser browser) {
		open(browser, 0, "timers", "Timers");
		browser.script("window.retried = []");
		answer(browser, "/timers/parked",
				"""
						body.timers = ['first', 'second'].filter((id) => !retried.includes(id)).map((id) => ({ id, command: 'shop.ship', value: '******',
							due: '2026-03-04T10:00:00Z', attempts: 3, failure: { time: '2026-03-05T12:00:00Z', code: 'failure', message: '******' } }))""");
		answer(browser, "/timers/first", "retried.push('first')");
		answer(browser, "/timers/second", "retried.push('second')");
		browser.awaitText(PARKED, "Mar 5, 2026");
		browser.doubleClick(browser.find(PARKED + " [aria-label^=Retry]"), () -> browser.awaitNoText(PARKED, "first"));
		browser.find(PARKED + " [aria-label^=Discard]").click();
		browser.awaitText("dialog", "second");
		browser.checkAccessibility("timers-masked");
		assertThat(browser.script("return retried")).isEqualTo(List.of("first"));
	}

	@Test
	void operatorChoosesTheNewPrimary(Browser browser) {
		open(browser, 0, "members", "Members");
		// Without a choice, the backup with the lower ID would take over
		int chosen = (group.primary() == 2) ? 1 : 2;
		browser.press("Transfer leadership");
		browser.find("option[value='" + chosen + "']").click();
		browser.press("Transfer");
		browser.awaitText(".toast", "Member " + chosen + " is taking over");
		browser.await().until(() -> group.primary() == chosen);
		group.post("/leadership-transfer/0");
		browser.await().until(() -> group.primary() == 0);
	}

	@Test
	void lockIsRevoked(Browser browser) throws InterruptedException {
		try (HeldLock lock = group.bean(ReplicatedLocks.class).lock("invoices/" + Shop.MARKUP + "&name=x")) {
			open(browser, 0, "locks", "Locks");
			browser.awaitText("table", "Fencing token " + lock.fencingToken());
			browser.checkAccessibility("locks");
			browser.press("Revoke " + lock.name());
			browser.checkAccessibility("locks-revoke");
			browser.press("Revoke");
			browser.await().until(() -> !lock.isHeld());
		}
	}

	@Test
	void backupIsDownloaded(Browser browser, @TempDir Path downloads) {
		browser.driver()
			.executeCdpCommand("Browser.setDownloadBehavior",
					Map.of("behavior", "allow", "downloadPath", downloads.toString()));
		open(browser, 0, "backups", "Backup files");
		browser.awaitText("Scheduled backup files");
		browser.checkAccessibility("backups");
		browser.press("Download backup file");
		browser.awaitText(".toast", "Downloaded");
		String name = browser.text(".toast").strip().split(" ")[1];
		browser.await().untilAsserted(() -> assertThat(downloads.resolve(name)).isNotEmptyFile());
	}

	@Test
	void indexesMigrationsAndUpgradesAreShown(Browser browser) {
		open(browser, 0, "indexes", "Indexes");
		browser.awaitText("table", "customer");
		answer(browser, "/vr/indexes",
				"""
						body.indexes.push({ map: 'seats', name: 'row', declared: false, phase: 'complete', progress: 1, bytes: 90210 },
							{ map: 'users', name: 'email', unique: true, declared: true, phase: 'building', progress: 0.66, bytes: 172400,
								failure: "The entries with the keys '1' and '3' have the same value in the unique index 'email'" })""");
		browser.awaitText("table", "66%");
		browser.checkAccessibility("indexes");
		browser.press("Drop row of seats");
		browser.press("Drop");
		browser.awaitText("dialog", "The index 'row' of 'seats' does not exist");
		browser.checkAccessibility("indexes-drop");
		answer(browser, "/vr/migrations",
				"""
						body.migrations.push({ map: 'users', name: 'lower-case', level: 2, state: 'failed', processed: 4100, progress: 0.41,
							failure: "The entry with the key '17' caused java.lang.IllegalStateException: No address" })""");
		open(browser, 0, "migrations", "Migrations");
		browser.awaitText("table", "to-cents");
		browser.checkAccessibility("migrations");
		browser.press("Retry lower-case of users");
		browser.awaitText(".toast", "one of its migrations");
		browser.press("Dismiss");
		open(browser, 0, "upgrades", "Upgrades");
		browser.awaitText("table", "2.4.0");
		answer(browser, "/vr", """
				body.upgrade = { waitingFor: 'Member 1 does not support level 2' };
				Object.assign(body.build, { release: '2.5.0', level: 2 })""");
		browser.awaitText("Member 1 does not support level 2");
		browser.checkAccessibility("upgrades");
		checkDialog(browser, "Upgrade now", "you cannot roll back");
	}

	@Test
	void groupsOfOtherSizesAndStatesAreExplained(Browser browser) {
		open(browser, 0, "overview", HEALTHY);
		answer(browser, "/vr/demo", "status = 404");
		showGroup(browser, 7, 6, "body.standbys = [{ memberId: 7, address: 'config-7:8080' }]");
		browser.awaitText("h1", "Degraded: 6 of 7, can lose 2");
		browser.awaitNoText("main", "Try a failover");
		browser.checkAccessibility("overview-seven");
		browser.press("Members");
		checkDialog(browser, "Remove member 1", "5 of 6 available, quorum 4");
		answer(browser, "/vr/reconfiguration", "body.state = 'committing'; body.waitingFor = 'Waiting for member 6'");
		showGroup(browser, 3, 3,
				"body.status = 'stopped'; body.condition = { code: 'diverged', message: 'Its digest differs' }");
		browser.awaitText("Waiting for member 6");
		browser.awaitText("Its digest differs");
		browser.checkAccessibility("members-changing");
		checkDialog(browser, "Repair", "and fetches the state of the running group");
		browser.press("Overview");
		showGroup(browser, 3, 3, "body.peers[2].status = 'recovering'; body.commitNumber = 1798276543210987");
		browser.awaitText("h1", AT_RISK);
		browser.awaitText("header", "at op 1,798,276,543,210,987");
		showGroup(browser, 1, 1, "");
		browser.awaitText("A group of one tolerates no failure");
		showGroup(browser, 3, 1,
				"body.peers.shift(); body.primary = body.configuration[2]; body.obstacle = 'no-primary'");
		browser.awaitText("1 of 3 members can vote");
		showGroup(browser, 4, 2, "body.condition = { code: 'no-quorum', message: 'Waiting for 1 more of 4 members' }");
		browser.awaitText("h1", "No quorum: writes stopped");
		browser.awaitText("Waiting for 1 more of 4 members");
		browser.press("Backup files");
		browser.awaitText("Without a quorum, you can still save");
		checkDialog(browser, "Download stale backup file", "it may lack commands");
		answer(browser, "/vr", "body = { group: 'config', primary: body.primary, peers: body.configuration }");
		browser.awaitText("This application is a client");
		browser.press("Overview");
		browser.awaitText("h1", "Client: member");
	}

	@Test
	void smallerQuorumIsPricedBeforeItIsSetAndCanBeRemoved(Browser browser) {
		open(browser, 0, "members", "Members");
		browser.find("[title='Smaller quorums need four or more members.'][aria-disabled=true]");
		answer(browser, "/vr/reconfiguration", "if (request) window.sent = request");
		showGroup(browser, 5, 5, "");
		chooseQuorum(browser, "2", "2 copies instead of 3, perhaps all in one zone. Choosing a new primary needs 4");
		assertThat(browser.text(".comparison")).containsSubsequence("Can lose 2", "Can lose 1", "or 3 backups");
		browser.checkAccessibility("members-quorums");
		confirmAndExpect(browser, "{\"expectedEpoch\":0,\"replicationQuorumMax\":2}");
		showGroup(browser, 5, 3, "body.quorum.replicationQuorumMax = 2");
		browser.find("[title^='Choosing a new primary needs 4 members'][aria-disabled=true]");
		assertThat(browser.text(".stats")).containsSubsequence("Replication quorum", "2", "View-change quorum", "4",
				"Can lose now", "None", "1 if all", "Backups it can lose", "1", "3 if all");
		chooseQuorum(browser, "", "3 of 5 available, quorum 3");
		confirmAndExpect(browser, "{\"expectedEpoch\":0,\"replicationQuorumMax\":null}");
		browser.press("Overview");
		browser.awaitText("h1", "At risk: 3 of 5, cannot lose the primary");
		// Three backups could commit, but cannot choose a primary
		showGroup(browser, 5, 3, "body.quorum.replicationQuorumMax = 2; body.primary = body.configuration[4]");
		browser.awaitText("h1", "No quorum: writes stopped");
	}

	@Test
	void recoveryIsOfferedWithoutAQuorumAndNeedsEachMemberConfirmed(Browser browser) {
		open(browser, 0, "members", "Members");
		assertThat(browser.text("main")).doesNotContain("Force a recovery");
		answer(browser, "/vr/recovery", "window.sent = request");
		showGroup(browser, 3, 1, "");
		browser.press("Force a recovery");
		browser.field("Member 1 at config-1:8080 is gone for good").click();
		browser.field("Type config to confirm").sendKeys("config", Keys.ENTER);
		browser.checkAccessibility("members-recovery");
		assertThat(browser.script("return window.sent")).isNull();
		browser.field("Member 2 at config-2:8080 is gone for good").click();
		browser.field("Type config to confirm").sendKeys(Keys.ENTER);
		browser.await().until(() -> browser.script("return window.sent"), "{\"gone\":[1,2]}"::equals);
		showGroup(browser, 1, 1, "body.recovery = { absent: [{ memberId: 1, address: 'config-1:8080' }] }");
		browser.awaitText("Start config-1:8080 without state");
	}

	@Test
	void recoveryWithDiscoveryNeedsASilentStandbyConfirmed(Browser browser) {
		open(browser, 0, "members", "Members");
		answer(browser, "/vr/recovery", "window.sent = request");
		showGroup(browser, 2, 1, "body.autopilot = { members: 3, replaceAfterMillis: 10000 };"
				+ "body.standbys = [{ memberId: 7, address: 'config-7:8080' }]");
		browser.press("Force a recovery");
		browser.field("Member 1 at config-1:8080 is gone for good").click();
		browser.field("Standby 7 at config-7:8080 is gone for good").click();
		browser.checkAccessibility("members-recovery-standby");
		browser.field("Type config to confirm").sendKeys("config", Keys.ENTER);
		browser.await().until(() -> browser.script("return window.sent"), "{\"gone\":[1,7]}"::equals);
	}

	private static void chooseQuorum(Browser browser, String limit, String expectedText) {
		browser.press("Change quorums");
		browser.find("option[value='" + limit + "']").click();
		browser.awaitText("dialog", expectedText);
	}

	private static void confirmAndExpect(Browser browser, String request) {
		browser.field("Type config to confirm").sendKeys("config", Keys.ENTER);
		browser.await().untilAsserted(() -> assertThat(browser.script("return window.sent")).isEqualTo(request));
	}

	@Test
	void groupsAreShownOnlyWithPartitionedMaps(Browser browser) {
		open(browser, 0, "groups", "Groups");
		browser.awaitText("[aria-label=Groups]", "4,096");
		assertThat(browser.text("nav")).doesNotContain("Groups");
		answer(browser, "/vr", "body.groupNumber = 0");
		answer(browser, "/groups",
				"""
						body.groups = [{ ...body.groups[0], slots: 2048 },
							{ number: 1, state: 'active', reachable: false, problem: 'No answer', slots: 1024, targetSlots: 1365 },
							{ ...body.groups[0], number: 2, slots: 1024 }];
						body.slotOwners = '0102'.repeat(1024);
						body.moves = [{ from: 0, to: 2, slots: 96, ageMillis: 40 }];
						body.oldestLocks = [{ group: 2, command: 'shop.pay', coordinator: 1, partitions: 1, ageMillis: 12000 }]""");
		browser.awaitText("nav", "Groups");
		browser.awaitText("[aria-label=Groups]", "Unreachable");
		assertThat(browser.text("main")).doesNotContain("NaN", "undefined")
			.containsSubsequence("2 of 3", "target 1,365", "From group 0 to group 2", "shop.pay",
					"1 partition in group 2", "Group 1", "12 s");
		browser.checkAccessibility("groups");
		answer(browser, "/groups/2", "body.message = 'Group 2 is draining'");
		browser.press("Drain group 2");
		browser.fill("Type group 2 to confirm", "group 2");
		browser.press("Drain");
		browser.awaitText(".toasts", "Group 2 is draining");
		browser.press("Timers");
		browser.awaitText("This page shows only group 0");
	}

	@Test
	void witnessAndClocksAreShown(Browser browser) {
		String witness = """
				body.configuration[2].witness = { keep: 'log' };
				body.witness = { baseOpNumber: 9000, stableOpNumber: 4000, underReplicated: false };
				""";
		open(browser, 0, "members", "Members");
		showGroup(browser, 3, 3, witness + """
				body.peers[1].clock = { offsetMillis: -30000, rate: 1, wrong: true, countsForLeases: true };
				body.peers[2].clock = { offsetMillis: 4, rate: 1.2, wrong: true, countsForLeases: false }""");
		browser.awaitText("[aria-label=Members]", "Witness, keeps only the log");
		assertThat(browser.text(".banner")).containsSubsequence("member 1 is 30 s behind", "leases are not affected",
				"member 2 runs 20% fast", "does not count for read leases");
		assertThat(browser.text("[aria-label=Clocks]")).containsSubsequence("Wrong time", "Yes", "-30 s", "Wrong rate",
				"No", "+4 ms", "+20.0%");
		browser.checkAccessibility("members-witness");
		showGroup(browser, 3, 3, witness + "body.peers[1].reachable = false");
		browser.find("[title$='a witness never becomes the primary.'][aria-disabled=true]");

		showGroup(browser, 3, 2,
				witness + """
						body.configuration[0].consoleUrl = location.origin + location.pathname;
						Object.assign(body, { memberId: 2, role: 'witness', state: undefined, checkpoint: undefined });
						Object.assign(body.witness, { keep: 'log', underReplicated: true, logUsage: 0.97, maxLogBytes: 1 << 24 })""");
		browser.awaitText(".banner", "Under-replicated");
		browser.press("Overview");
		browser.awaitText("h1", "Under-replicated");
		assertThat(browser.text(".stats")).containsSubsequence("97% full", "of 16 MB", "9,000", "4,000");
		for (String page : List.of("Maps", "Backup files")) {
			browser.press(page);
			browser.awaitText("h1", page);
			assertThat(browser.text(".banner")).containsSubsequence("This member is a witness", "Open member 0");
		}
	}

	private static void showGroup(Browser browser, int size, int reachable, String change) {
		answer(browser, "/vr",
				"""
						body.configuration = Array.from({ length: %d }, (it, id) => ({ memberId: id, address: `config-${id}:8080` }));
						body.peers = body.configuration.map(({ memberId }) =>
							({ memberId, connected: true, reachable: memberId < %d, status: 'normal', roundTripMillis: 0.4 }));
						body.primary = body.configuration[0];
						%s"""
					.formatted(size, reachable, change));
	}

	@Test
	void refusalsAreExplained(Browser browser) {
		open(browser, 0, "members", "Members");
		answer(browser, "/vr/leadership-transfer", "status = 405");
		answer(browser, "/settings.json", "Object.assign(body, { writable: false, notice: 'Staging', home: '/shop' })");
		browser.press("Transfer leadership");
		browser.press("Transfer");
		browser.awaitText("dialog", "set management.endpoint.vr.access=unrestricted");
		browser.checkAccessibility("members-transfer");
		browser.press("Cancel");
		browser.awaitText("main", "The endpoint is read-only");
		browser.awaitText("main", "Staging");
		browser.find("nav a[href='/shop']");
		browser.find("[aria-label='Replace member 1'][aria-disabled=true]");
		answer(browser, "/vr/maps/orders", "body.entries = [{ key: '******', value: '******', bytes: 63 }]");
		open(browser, 0, "maps/orders", "orders");
		browser.awaitText("management.endpoint.vr.show-values");
		answer(browser, "/vr/locks", "status = 503; body = { message: 'No primary is known' }");
		browser.press("Locks");
		browser.awaitText("The group cannot answer at the moment. No primary is known");
		answer(browser, "/vr/maps", "status = 403; body = {}");
		browser.press("Maps");
		browser.awaitText("Your account is not allowed to do this");
		answer(browser, "/vr", "status = 401");
		browser.awaitText("You are not signed in");
		browser.checkAccessibility("signed-out");
	}

	@Test
	void hiddenPageDoesNotPoll(Browser browser) {
		open(browser, 0, "overview", HEALTHY);
		assertThat(browser.driver().executeAsyncScript("""
				let requests = 0;
				window.fetch = () => new Promise(() => requests++);
				const setHidden = (value) => {
					Object.defineProperty(document, 'hidden', { value, configurable: true });
					document.dispatchEvent(new Event('visibilitychange'));
				};
				setHidden(true);
				// A timer that is due after the page's own
				setTimeout(() => {
					const whileHidden = requests;
					setHidden(false);
					setTimeout(() => arguments[0]([whileHidden, requests > 0]));
				}, 1100);
				""")).isEqualTo(List.of(0L, true));
	}

	private static void open(Browser browser, int memberId, String page, String heading) {
		browser.open(group.console(memberId, page));
		browser.awaitText("h1", heading);
	}

	/**
	 * Change what the current page receives for a path, until it is reloaded. The page
	 * polls at once, as it does when its tab becomes visible.
	 * @param change a script that changes {@code status} and {@code body}; a write
	 * operation is not sent, and its body is in {@code request}
	 */
	private static void answer(Browser browser, String pathSuffix, String change) {
		browser.script("""
				window.changes ??= {};
				changes[arguments[0]] = ({ status, body, request }) => { %s; return Response.json(body, { status }); };
				window.realFetch ??= fetch;
				window.fetch = async (url, options) => {
					const change = Object.entries(changes).find(([suffix]) => url.pathname.endsWith(suffix))?.[1];
					return !change ? realFetch(url, options)
						: change({ status: 200, request: options.body,
							body: options.method ? {} : await (await realFetch(url, options)).json() });
				};
				document.dispatchEvent(new Event('visibilitychange'));
				""".formatted(change), pathSuffix);
	}

}
