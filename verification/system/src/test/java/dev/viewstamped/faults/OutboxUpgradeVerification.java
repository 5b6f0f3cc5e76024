package dev.viewstamped.faults;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Leaves events pending and parked on three processes of the last release of protocol 1,
 * and has this build deliver them after a rollout. Then does the same in the other
 * direction, with a rollback before the soak period ends.
 */
class OutboxUpgradeVerification {

	private static final String RELEASED = "6f00df72b";

	private static final List<String> LISTENERS = List.of("plain", "keyed", "parking");

	private static final int EVENTS = 2 * KeyedApplication.KEYS;

	@TempDir
	private Path receivers;

	private int rounds;

	@Test
	void eventsSurviveARolloutAndItsRollback() throws Exception {
		Program current = new Program(ParkingApplication.class, List.of("-Xmx256m"),
				StarterPrograms.of(ParkingApplication.class, "256m").classPath());
		Program released = EarlierRelease.of(RELEASED, current);
		try (LocalGroup group = new LocalGroup(released, "outbox-upgrade", LocalGroup.MEMBERS,
				"--vr.storage.mode=durable", "--vr.upgrade.soak=never", "--receivers=" + this.receivers,
				"--management.endpoints.web.exposure.include=vr", "--management.endpoint.vr.access=unrestricted");
				GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			for (Program next : List.of(current, released)) {
				leaveEvents(driver);
				for (int id = 0; id < LocalGroup.MEMBERS; id++) {
					group.process(id).stop();
					group.restart(id, next);
					driver.awaitAllNormal();
					int replaced = id;
					driver.await("the events are listed",
							() -> GroupDriver.describe(replaced, "/events").has("listeners"));
				}
				deliverEvents(driver);
			}
		}
	}

	private void leaveEvents(GroupDriver driver) throws Exception {
		for (int i = 0; i < 2; i++) {
			String round = String.valueOf(++this.rounds);
			driver.await("events are posted", () -> new Browser().get(0, "/post/" + round).body().equals(round));
		}
		driver.await("events are parked",
				() -> GroupDriver.describe(0, "/events").at("/listeners/1/parked").asInt(0) == EVENTS);
	}

	private void deliverEvents(GroupDriver driver) throws Exception {
		for (String listener : LISTENERS) {
			Files.createFile(this.receivers.resolve(listener));
		}
		driver.await("the outbox is empty", () -> {
			for (JsonNode parked : GroupDriver.describe(0, "/events/parked").path("events")) {
				new Browser().send(0, "POST", "/actuator/vr/events/" + parked.path("key").asString(), null);
			}
			JsonNode listeners = GroupDriver.describe(0, "/events").path("listeners");
			return listeners.isArray() && listeners.isEmpty();
		});
		for (String listener : LISTENERS) {
			assertThat(Set.copyOf(Files.readAllLines(this.receivers.resolve(listener)))).as(listener).hasSize(EVENTS);
			Files.delete(this.receivers.resolve(listener));
		}
	}

}
