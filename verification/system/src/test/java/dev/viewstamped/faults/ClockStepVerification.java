package dev.viewstamped.faults;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import dev.viewstamped.faults.harness.Browser;
import dev.viewstamped.faults.harness.GroupDriver;
import dev.viewstamped.faults.harness.RetryingClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Steps the wall clocks of three durable members with a preloaded library. Needs Linux
 * and a C compiler named {@code cc}.
 */
class ClockStepVerification extends AbstractRegisterVerification {

	private static final Duration YEAR = Duration.ofDays(365);

	private static final Duration NEAR = Duration.ofSeconds(10);

	@BeforeEach
	void startWithRightClocks() throws Exception {
		Path source = Files.write(this.folder.resolve("wall-clock.c"),
				new ClassPathResource("wall-clock.c", getClass()).getContentAsByteArray());
		assertThat(new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library(), source.toString(), "-ldl").inheritIO()
			.start()
			.waitFor()).as("exit code of cc").isZero();
		setClocks(Duration.ZERO, 0, 1, 2);
		for (int id = 0; id < 3; id++) {
			launch(id);
		}
		awaitNormal(3);
	}

	@Test
	void stepThatPassesLeavesNoTraceDespiteARestartAndAFailover() throws Exception {
		try (CheckedWriter writer = new CheckedWriter(3)) {
			call(2, "/timers?delay=P30D");
			call(0, "/locks/held");
			setClocks(YEAR, 0, 1);
			awaitWarning(2, "The clocks have stepped forward by 365 days");
			assertThat(error(2).abs()).isLessThan(NEAR);
			await("the holder has lost its lock", () -> RetryingClient.get(0, "/locks/held/lost", Boolean.class));
			setClocks(YEAR, 2);
			kill(1);
			launch(1);
			awaitWarning(1, "The clocks have stepped forward");
			kill(0);
			assertThat(error(1).abs()).isLessThan(NEAR);
			setClocks(Duration.ZERO, 0, 1, 2);
			await("the warning has ended", () -> !health(1).contains("clockWarning"));
			call(1, "/timers?delay=PT1S");
			await("the new timer fires", () -> fired(1) > 0);
			assertThat(fired(1)).as("timers that have fired").isOne();
			writer.checkAt(1, 2);
		}
	}

	@Test
	void timeAdvancesWithOneMemberDownAndAnotherADayBehind() throws Exception {
		try (CheckedWriter writer = new CheckedWriter(3)) {
			call(0, "/time");
			IntStream.range(0, 3).forEach(this::kill);
			setClocks(Duration.ofDays(-1), 1);
			launch(0);
			launch(1);
			assertHalfSpeed(0);
			awaitWarning(0, "24 hours ahead of the clocks");
			writer.checkAt(0, 1);
		}
	}

	/**
	 * Takes more than five minutes, for which the step must last.
	 */
	@Test
	void stepThatLastsIsFollowedAndOnlyARestoreTakesItBack() throws Exception {
		try (CheckedWriter writer = new CheckedWriter(3)) {
			call(0, "/time");
			TimeUnit.SECONDS.sleep(1);
			setClocks(YEAR, 0, 1, 2);
			TimeUnit.SECONDS.sleep(280);
			assertThat(error(0).abs()).isLessThan(NEAR);
			await("the time follows", () -> error(0).minus(YEAR).abs().compareTo(NEAR) < 0);
			setClocks(Duration.ZERO, 0, 1, 2);
			awaitWarning(0, "365 days ahead of the clocks");
			writer.checkAt(0);
			Path backup = this.folder.resolve("ahead.vrbackup");
			assertThat(backUp(0, "", backup)).isEqualTo(200);
			long token = call(0, "/locks/after-the-backup");
			restore("--vr.restore.from=" + backup);
			assertHalfSpeed(0);
			assertThat(error(0)).isGreaterThan(YEAR.minusHours(1));
			token = assertTokenAbove(token);
			restore("--vr.restore.from=" + backup, "--vr.restore.reset-time=true");
			assertThat(error(0).abs()).isLessThan(NEAR);
			assertThat(health(0)).doesNotContain("clockWarning");
			assertTokenAbove(token);
			writer.checkAt(0, 1, 2);
		}
	}

	private void restore(String... arguments) throws Exception {
		for (int id = 0; id < 3; id++) {
			destroy(id);
		}
		for (int id = 0; id < 3; id++) {
			launch(id, arguments);
		}
		awaitNormal(3);
	}

	private static long assertTokenAbove(long earlier) {
		long token = call(0, "/locks/after-the-backup");
		assertThat(token).as("fencing token").isGreaterThan(earlier);
		return token;
	}

	private void assertHalfSpeed(int id) throws InterruptedException {
		long fired = fired(id);
		call(id, "/timers?delay=PT1S");
		long start = System.nanoTime();
		long startMillis = call(id, "/time");
		TimeUnit.SECONDS.sleep(10);
		double speed = (call(id, "/time") - startMillis) * 1e6 / (System.nanoTime() - start);
		System.out.printf("The time advances at %.2f of the real speed%n", speed);
		assertThat(speed).isBetween(0.4, 0.6);
		assertThat(fired(id)).as("timers that have fired").isEqualTo(fired + 1);
	}

	private void launch(int id, String... arguments) throws IOException {
		List<String> all = new ArrayList<>(List.of(arguments));
		all.addAll(List.of("--vr.storage.mode=durable", "--management.endpoint.health.show-details=always",
				"--vr.members=" + String.join(",", addresses(IntStream.range(0, 3)))));
		start(StarterPrograms.of(ProbeApplication.class, "256m")
			.with(Map.of("LD_PRELOAD", library(), "WALL_CLOCK_OFFSET", offsetFile(id).toString())), id, all);
	}

	private void setClocks(Duration offset, int... ids) throws IOException {
		byte[] seconds = ByteBuffer.allocate(Long.BYTES)
			.order(ByteOrder.nativeOrder())
			.putLong(offset.toSeconds())
			.array();
		for (int id : ids) {
			// The file is mapped, so it must not be truncated
			Files.write(offsetFile(id), seconds, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
		}
	}

	private String library() {
		return this.folder.resolve("wall-clock.so").toString();
	}

	private Path offsetFile(int id) {
		return this.folder.resolve("clock-" + id);
	}

	private void awaitWarning(int id, String text) {
		await("the health of member " + id + " says: " + text, () -> health(id).contains(text));
	}

	private static String health(int id) {
		return new Browser().get(id, "/actuator/health").body();
	}

	/**
	 * Return how far the time of a command is ahead of the real time.
	 */
	private static Duration error(int id) {
		return Duration.ofMillis(call(id, "/time") - System.currentTimeMillis());
	}

	private static long fired(int id) {
		return RetryingClient.get(id, "/timers/fired", Long.class);
	}

	private static long call(int id, String path) {
		return Long.parseLong(Awaitility.await(path)
			.atMost(GroupDriver.TIMEOUT)
			.pollInSameThread()
			.pollDelay(Duration.ZERO)
			.until(() -> send(id, path), (response) -> response.status() == 200)
			.body());
	}

	@Override
	String logDirectory() {
		return "clocks";
	}

}
