package dev.viewstamped.faults.harness;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

import dev.viewstamped.ChildProcess;
import dev.viewstamped.faults.harness.Browser.Response;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs load against a {@link LocalGroup} in the background, and waits for conditions. A
 * wait fails as soon as a process has died or the load has failed a check. The processes
 * must expose {@code /actuator/vr}. Not thread-safe.
 */
public final class GroupDriver implements AutoCloseable {

	public static final Duration TIMEOUT = Duration.ofMinutes(2);

	private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

	private final LocalGroup group;

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final List<Future<?>> loops = new ArrayList<>();

	private volatile boolean running = true;

	public GroupDriver(LocalGroup group) {
		this.group = group;
	}

	/**
	 * Repeat an action on a thread of its own until {@link #finishLoad()} is called.
	 */
	public void repeat(Duration pause, Runnable action) {
		this.loops.add(this.threads.submit(() -> {
			while (this.running) {
				action.run();
				Thread.sleep(pause.toMillis());
			}
			return null;
		}));
	}

	/**
	 * Let each repeated action end, and fail if one of them has failed.
	 */
	public void finishLoad() throws Exception {
		this.running = false;
		for (Future<?> loop : this.loops) {
			loop.get();
		}
	}

	public void await(String what, Callable<Boolean> condition) throws Exception {
		long start = System.nanoTime();
		while (!condition.call()) {
			assertThat(Duration.ofNanos(System.nanoTime() - start)).as("time until " + what).isLessThan(TIMEOUT);
			checkAndPause();
		}
	}

	/**
	 * Fail if a process has died or a repeated action has failed, or else pause briefly.
	 */
	public void checkAndPause() throws Exception {
		this.group.processes().forEach(ChildProcess::checkAlive);
		for (Future<?> loop : this.loops) {
			if (loop.isDone()) {
				loop.get();
			}
		}
		Thread.sleep(POLL_INTERVAL.toMillis());
	}

	public void awaitAllNormal() throws Exception {
		await("all replicas are normal", GroupDriver::allAreNormal);
	}

	public int awaitPrimary() throws Exception {
		int[] primary = new int[1];
		await("there is a primary", () -> {
			primary[0] = (primary[0] + 1) % LocalGroup.MEMBERS;
			return isPrimary(primary[0]);
		});
		return primary[0];
	}

	public static boolean allAreNormal() {
		return IntStream.range(0, LocalGroup.MEMBERS)
			.allMatch((id) -> describe(id, "").path("status").asString("").equals("normal"));
	}

	public static String conditionCode(int id) {
		return describe(id, "").at("/condition/code").asString("");
	}

	public static boolean isPrimary(int id) {
		return describe(id, "").path("role").asString("").equals("primary");
	}

	/**
	 * Return a path below {@code /actuator/vr}, or a missing node if the replica does not
	 * provide it at the moment.
	 */
	public static JsonNode describe(int id, String path) {
		Response response = new Browser().get(id, "/actuator/vr" + path);
		return (response.status() == 200) ? JsonMapper.shared().readTree(response.body()) : MissingNode.getInstance();
	}

	@Override
	public void close() {
		this.running = false;
		this.threads.shutdownNow();
	}

}
