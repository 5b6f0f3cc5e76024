package dev.viewstamped.faults;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;

import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Drops the packets between the primary and one backup of three members, and between a
 * client application and members.
 */
class BrokenLinkVerification {

	private static final int CLIENT = 3;

	private static final Duration FEW_SECONDS = Duration.ofSeconds(10);

	@Test
	void instanceIsReadyOnlyWhileItsCommandsCanReachThePrimary() throws Exception {
		try (LocalGroup group = new LocalGroup(StarterPrograms.of(RegisterApplication.class, "256m"), "links", 4,
				"--management.endpoints.web.exposure.include=health,vr");
				GroupDriver driver = new GroupDriver(group);
				CheckedWriter writer = new CheckedWriter(4)) {
			driver.awaitAllNormal();
			driver.await("the client is ready", () -> isReady(CLIENT));
			cutOffBackup(group, driver, (primary, backup) -> group.relay().cut(primary, backup));
			cutOffBackup(group, driver, (primary, backup) -> group.relay().cut(backup, primary));
			cutOffBackup(group, driver, (primary, backup) -> separate(group, primary, backup));
			int primary = driver.awaitPrimary();
			int backup = (primary + 1) % 3;
			int other = (primary + 2) % 3;
			separate(group, CLIENT, primary);
			soon(driver, "the client serves through a backup", () -> serves(CLIENT));
			separate(group, CLIENT, other);
			separate(group, backup, primary);
			soon(driver, "the client is not ready", () -> !isReady(CLIENT));
			group.relay().healLinks();
			soon(driver, "the client serves again", () -> serves(CLIENT));
			writer.checkAt(0, 1, 2);
		}
	}

	/**
	 * Cut a link of the current primary, and heal it. Neither may cause a failover.
	 * However, a slow primary can transfer leadership at any time.
	 */
	private static void cutOffBackup(LocalGroup group, GroupDriver driver, BiConsumer<Integer, Integer> cut)
			throws Exception {
		int primary = driver.awaitPrimary();
		int backup = (primary + 1) % 3;
		long view = GroupDriver.describe(primary, "").required("view").asLong();
		cut.accept(primary, backup);
		soon(driver, "the backup is not ready", () -> !isReady(backup));
		soon(driver, "it says why",
				() -> GroupDriver.describe(backup, "")
					.at("/condition/message")
					.asString("")
					.contains("cannot exchange messages with the primary, member " + primary));
		assertThat(List.of(primary, (primary + 2) % 3, CLIENT)).allMatch(BrokenLinkVerification::isReady);
		group.relay().healLinks();
		soon(driver, "the backup serves again", () -> serves(backup));
		assertThat(GroupDriver.describe(primary, "/timeline").required("events").values())
			.as("view changes since the cut")
			.filteredOn((event) -> event.has("reason") && event.required("view").asLong() > view)
			.allMatch((event) -> event.required("reason").asString().equals("leadership-transfer"));
	}

	private static void separate(LocalGroup group, int one, int other) {
		group.relay().cut(one, other);
		group.relay().cut(other, one);
	}

	private static void soon(GroupDriver driver, String what, Callable<Boolean> condition) throws Exception {
		long start = System.nanoTime();
		driver.await(what, condition);
		Duration took = Duration.ofNanos(System.nanoTime() - start);
		System.out.printf("After %d ms, %s%n", took.toMillis(), what);
		assertThat(took).as("time until " + what).isLessThan(FEW_SECONDS);
	}

	private static boolean serves(int id) {
		return isReady(id) && AbstractRegisterVerification.send(id, "/entries?from=-1&to=0").status() == 200;
	}

	private static boolean isReady(int id) {
		return new Browser().get(id, "/actuator/health/readiness").status() == 200;
	}

}
