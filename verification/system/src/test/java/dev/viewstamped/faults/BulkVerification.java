package dev.viewstamped.faults;

import java.util.List;

import dev.viewstamped.faults.harness.Browser.Response;
import dev.viewstamped.faults.BulkApplication.Action;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Asks three replicas for more than their heaps can hold.
 * <p>
 * No process may exit.
 */
class BulkVerification {

	@ParameterizedTest
	@CsvSource({ "256, durable", "128, memory" })
	void commandsForAWholeFullMapSucceedOrFail(int heapMegabytes, String storage) throws Exception {
		try (LocalGroup group = start(heapMegabytes, storage); GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			for (int length : List.of(100_000, 1000, 400, 20)) {
				for (Action action : Action.values()) {
					fill(driver, length);
					Response response = call(driver, "/all?action=" + action);
					System.out.printf("%s with values of %d bytes: %d %.130s%n", action, length, response.status(),
							response.body());
					assertThat(response.status()).as(response.body()).isIn(200, 422, ValueWriter.STATE_FULL);
					if (action == Action.SHRINK && response.status() == 200) {
						empty(driver);
					}
				}
				fill(driver, length);
				call(driver, "/later");
				driver.await("the timer has run",
						() -> GroupDriver.describe(0, "/timers").path("pending").asInt(1) == 0);
				empty(driver);
			}
			driver.checkAndPause();
		}
	}

	@Test
	void floodOfLargeAsynchronousCommandsSucceedsOrIsRefused() throws Exception {
		try (LocalGroup group = start(256, "durable"); GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			fill(driver, 1000);
			for (int id = 0; id < LocalGroup.MEMBERS; id++) {
				Response response = new Browser().get(id, "/flood?count=2000&length=500000");
				driver.checkAndPause();
				JsonNode outcomes = JsonMapper.shared().readTree(response.body());
				System.out.println("member " + id + ": " + outcomes);
				assertThat(outcomes.propertyNames()).contains("success")
					.isSubsetOf("success", "CommandRejectedException");
			}
			// This one lets calls pile up, however fast the group is
			group.process(1).signal("STOP");
			group.process(2).signal("STOP");
			System.out.println("without a quorum: " + new Browser().get(0, "/flood?count=2000&length=500000").body());
			driver.checkAndPause();
			group.process(1).signal("CONT");
			group.process(2).signal("CONT");
			assertThat(call(driver, "/trim").status()).isEqualTo(200);
		}
	}

	private static LocalGroup start(int heapMegabytes, String storage) throws Exception {
		Program program = new Program(BulkApplication.class,
				List.of("-Xmx" + heapMegabytes + "m", "-XX:+UseG1GC", "-XX:+ExitOnOutOfMemoryError"));
		return new LocalGroup(program, "bulk-" + heapMegabytes, LocalGroup.MEMBERS, "--vr.storage.mode=" + storage,
				"--management.endpoints.web.exposure.include=vr");
	}

	private static void fill(GroupDriver driver, int length) throws Exception {
		Response response;
		do {
			response = call(driver, "/add?length=" + length);
		}
		while (response.status() == 200);
		assertThat(response.status()).as(response.body()).isEqualTo(ValueWriter.STATE_FULL);
	}

	private static void empty(GroupDriver driver) throws Exception {
		driver.await("the map is empty", () -> call(driver, "/trim").body().equals("0"));
	}

	private static Response call(GroupDriver driver, String path) throws Exception {
		Response[] latest = new Response[1];
		driver.await(path + " has an outcome", () -> {
			latest[0] = new Browser().get(0, path);
			return !latest[0].isTransientFailure();
		});
		return latest[0];
	}

}
