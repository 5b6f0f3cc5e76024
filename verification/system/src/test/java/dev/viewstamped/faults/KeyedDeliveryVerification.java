package dev.viewstamped.faults;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import dev.viewstamped.faults.harness.Program;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Delivers events by key on three processes, through a rollout from the commit of format
 * 1, kills of the primary, and a rollback.
 * <p>
 * No event may be lost, and each key's first deliveries must be in order. Prints the
 * events a second.
 */
class KeyedDeliveryVerification {

	private static final String RELEASED = "1f1a1515b";

	private final Path receiver = Path.of("target", "keyed-receiver.txt").toAbsolutePath();

	private int rounds;

	@Test
	void noEventIsLostAndEachKeyKeepsItsOrder() throws Exception {
		Files.writeString(this.receiver, "");
		Program current = new Program(KeyedApplication.class, List.of("-Xmx256m"),
				StarterPrograms.of(KeyedApplication.class, "256m").classPath());
		Program released = EarlierRelease.of(RELEASED, current);
		try (LocalGroup group = new LocalGroup(released, "keyed-delivery", LocalGroup.MEMBERS,
				"--vr.storage.mode=durable", "--vr.locks.lease=3s", "--receiver=" + this.receiver,
				"--management.endpoints.web.exposure.include=vr"); GroupDriver driver = new GroupDriver(group)) {
			driver.awaitAllNormal();
			int backup = (driver.awaitPrimary() + 1) % LocalGroup.MEMBERS;
			for (int i = 0; i < LocalGroup.MEMBERS; i++) {
				int id = (backup + i) % LocalGroup.MEMBERS;
				post(driver, 5);
				group.process(id).stop();
				group.restart(id, current);
				driver.awaitAllNormal();
				if (i == 0) {
					assertThat(driver.awaitPrimary()).isNotEqualTo(id);
					assertThat(new Browser().get(id, "/post/1").body()).as("a retry at an earlier primary")
						.isEqualTo("1");
					assertThat(new Browser().get(id, "/hold/a").status()).as("a key that it would forget early")
						.isEqualTo(503);
				}
			}
			assertThat(new Browser().get(backup, "/hold/a").status()).isEqualTo(200);
			for (int kill = 0; kill < 3; kill++) {
				post(driver, 30);
				int primary = driver.awaitPrimary();
				group.process(primary).kill();
				group.restart(primary, current);
				driver.awaitAllNormal();
			}
			awaitAll(driver);
			printRate(driver);

			post(driver, 3);
			ChildProcess.killTogether(group.processes());
			for (int id = 0; id < LocalGroup.MEMBERS; id++) {
				group.restart(id, released);
			}
			awaitAll(driver);
		}
		Map<Integer, List<Integer>> firstDeliveries = Files.readAllLines(this.receiver)
			.stream()
			.distinct()
			.map((line) -> line.split(" "))
			.collect(Collectors.groupingBy((words) -> Integer.valueOf(words[0]),
					Collectors.mapping((words) -> Integer.valueOf(words[1]), Collectors.toList())));
		assertThat(firstDeliveries.values()).hasSize(KeyedApplication.KEYS)
			.containsOnly(IntStream.range(0, this.rounds).boxed().toList());
		System.out.printf("%s events had %s deliveries%n", this.rounds * KeyedApplication.KEYS,
				Files.readAllLines(this.receiver).size());
	}

	private void printRate(GroupDriver driver) throws Exception {
		long startNanos = System.nanoTime();
		post(driver, 100);
		awaitAll(driver);
		System.out.printf("%.0f events a second%n",
				100 * KeyedApplication.KEYS * 1e9 / (System.nanoTime() - startNanos));
	}

	private void post(GroupDriver driver, int count) throws Exception {
		for (int i = 0; i < count; i++) {
			String next = String.valueOf(++this.rounds);
			while (!new Browser().get(this.rounds % LocalGroup.MEMBERS, "/post/" + next).body().equals(next)) {
				driver.checkAndPause();
			}
		}
	}

	private void awaitAll(GroupDriver driver) throws Exception {
		driver.await("all events have arrived",
				() -> Set.copyOf(Files.readAllLines(this.receiver)).size() == this.rounds * KeyedApplication.KEYS);
	}

}
