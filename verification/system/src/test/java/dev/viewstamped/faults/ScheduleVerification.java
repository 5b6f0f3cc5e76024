package dev.viewstamped.faults;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.VrOperations;
import dev.viewstamped.faults.ContendingApplication.Job;
import dev.viewstamped.faults.Reminders.Find;
import dev.viewstamped.faults.Reminders.Reminder;
import dev.viewstamped.faults.Reminders.Schedule;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.LocalGroup;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Verifies scheduled jobs and commands in a group whose processes are killed.
 * <p>
 * A job under ShedLock must run once per tick, although the process that last ran it is
 * killed. A timer must survive the kill of all replicas. The options are
 * {@code -Dlocks.kills} and {@code -Dlocks.seconds-between-kills}. The logs are in
 * {@code target/locks}.
 */
class ScheduleVerification {

	private static final int KILLS = Integer.getInteger("locks.kills", 10);

	private static final int SECONDS_BETWEEN_KILLS = Integer.getInteger("locks.seconds-between-kills", 60);

	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	/**
	 * Repeatedly kills the process that last ran the job, each time slightly later in the
	 * interval between two ticks.
	 */
	@Test
	void jobRunsOncePerTick() throws Exception {
		try (LocalGroup group = new LocalGroup(ContendingApplication.PROGRAM, "locks/job", LocalGroup.MEMBERS, "--job",
				"--management.endpoints.web.exposure.include=vr")) {
			Path runs = group.folder().resolve("runs");
			Awaitility.await("first run").atMost(TIMEOUT).until(() -> Files.exists(runs));
			// The first run waits for the group and may hold the lock past the next tick
			long first = tick() + 2;
			Set<Long> ticksWithKill = new HashSet<>();
			for (int i = 0; i < KILLS; i++) {
				TimeUnit.SECONDS.sleep(SECONDS_BETWEEN_KILLS);
				// A kill while another member is recovering would lose the majority
				Awaitility.await("recovery").atMost(GroupDriver.TIMEOUT).until(GroupDriver::allAreNormal);
				long offset = i * Job.TICK.toMillis() / KILLS;
				TimeUnit.MILLISECONDS.sleep(Math.floorMod(offset - System.currentTimeMillis(), Job.TICK.toMillis()));
				List<String> lines = Files.readAllLines(runs);
				int last = Integer.parseInt(lines.get(lines.size() - 1).split(" ")[1]);
				ticksWithKill.add(tick());
				group.process(last).kill();
				System.out.printf("killed %d, %d ms after a tick; %d runs so far%n", last, offset, lines.size());
				group.restart(last);
			}
			TimeUnit.MILLISECONDS.sleep(2 * Job.TICK.toMillis());
			check(Files.readAllLines(runs), first, tick() - 1, ticksWithKill);
		}
	}

	private static long tick() {
		return System.currentTimeMillis() / Job.TICK.toMillis();
	}

	/**
	 * Check that the job ran once per tick. A tick with a kill may have no run, because a
	 * process can die after acquiring the lock but before recording the run.
	 */
	private static void check(List<String> runs, long first, long last, Set<Long> ticksWithKill) {
		for (long tick = first; tick <= last; tick++) {
			String prefix = tick + " ";
			assertThat(runs.stream().filter((run) -> run.startsWith(prefix)))
				.as("runs of the job at %s, with the process", Instant.ofEpochMilli(tick * Job.TICK.toMillis()))
				.hasSizeBetween(ticksWithKill.contains(tick) ? 0 : 1, 1);
		}
		System.out.printf("%d ticks, %d runs%n", last - first + 1, runs.size());
	}

	@Test
	void delayedCommandSurvivesFullOutage() throws Exception {
		try (LocalGroup group = new LocalGroup(ContendingApplication.PROGRAM, "locks/delayed", LocalGroup.MEMBERS,
				"--vr.storage.mode=durable");
				ConfigurableApplicationContext client = new SpringApplicationBuilder(ContendingApplication.class)
					.web(WebApplicationType.NONE)
					.run("--vr.mode=client", "--vr.members=" + LocalGroup.members(),
							"--vr.timing.request-timeout=" + TIMEOUT)) {
			VrOperations operations = client.getBean(VrOperations.class);
			operations.query(new Find());
			Instant now = Instant.now();
			operations.execute(new Schedule("while the group is down", now.plusSeconds(3)));
			operations.execute(new Schedule("when it is up again", now.plusSeconds(30)));
			group.processes().forEach(ChildProcess::kill);
			TimeUnit.SECONDS.sleep(5);
			for (int id = 0; id < group.size(); id++) {
				group.restart(id);
			}
			Awaitility.await("both commands").atMost(TIMEOUT).until(() -> operations.query(new Find()).size() >= 2);
			TimeUnit.SECONDS.sleep(2);
			List<Reminder> reminders = operations.query(new Find());
			reminders.forEach(System.out::println);
			assertThat(reminders).extracting(Reminder::name)
				.containsExactly("while the group is down", "when it is up again");
			assertThat(reminders)
				.allSatisfy((reminder) -> assertThat(reminder.time()).isAfterOrEqualTo(reminder.due()));
		}
	}

}
