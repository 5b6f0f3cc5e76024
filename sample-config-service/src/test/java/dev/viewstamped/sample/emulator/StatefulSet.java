package dev.viewstamped.sample.emulator;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * Emulates some rules of a StatefulSet with {@code podManagementPolicy: Parallel} and
 * {@code updateStrategy: OnDelete}. All pods with ordinals below the replica count start
 * in parallel, and the others stop in parallel. A deleted pod receives SIGTERM, then
 * SIGKILL after a grace period, and is recreated with the latest revision. A pod on a
 * lost node is not replaced until the node is removed. A pod's name is published from its
 * start and while it terminates.
 */
final class StatefulSet implements AutoCloseable {

	private static final Duration GRACE = Duration.ofSeconds(60);

	private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

	private final Lan lan;

	private final Path logs;

	private final Function<Integer, List<String>> arguments;

	private final Map<Integer, Pod> pods = new ConcurrentSkipListMap<>();

	private final ExecutorService kubelets = Executors.newCachedThreadPool();

	private final ScheduledExecutorService probes = Executors.newSingleThreadScheduledExecutor();

	private final HttpClient http = HttpClient.newBuilder().connectTimeout(PROBE_TIMEOUT).build();

	private int replicas;

	private String revision = "1";

	/**
	 * Create a set without pods.
	 * @param lan the network
	 * @param logs the directory for the pods' logs
	 * @param arguments returns the arguments for the pod with a given ordinal
	 */
	StatefulSet(Lan lan, Path logs, Function<Integer, List<String>> arguments) {
		this.lan = lan;
		this.logs = logs;
		this.arguments = arguments;
		this.probes.scheduleWithFixedDelay(this::probe, 0, 250, TimeUnit.MILLISECONDS);
	}

	static String name(int ordinal) {
		return "vr-" + ordinal;
	}

	static String address(int ordinal) {
		return name(ordinal) + ".vr-peers:" + Pod.PORT;
	}

	/**
	 * Change the replica count and wait until surplus pods have terminated.
	 */
	void scale(int replicas) throws Exception {
		this.replicas = replicas;
		List<Future<?>> terminations = new ArrayList<>();
		for (Pod pod : pods()) {
			if (pod.ordinal() >= replicas) {
				terminations.add(this.kubelets.submit(() -> {
					terminate(pod);
					return null;
				}));
			}
		}
		for (Future<?> future : terminations) {
			future.get();
		}
		IntStream.range(0, replicas).filter((ordinal) -> !this.pods.containsKey(ordinal)).forEach(this::create);
	}

	/**
	 * Set the revision for subsequently created pods.
	 */
	void revise(String revision) {
		this.revision = revision;
	}

	/**
	 * Delete a pod and wait until it has terminated and been recreated.
	 */
	void delete(int ordinal) throws InterruptedException {
		terminate(pod(ordinal));
		if (ordinal < this.replicas) {
			create(ordinal);
		}
	}

	/**
	 * Simulate the loss of a pod's node. Its process and network stop simultaneously,
	 * without any notification.
	 */
	void loseNode(int ordinal) {
		Pod pod = pod(ordinal);
		this.lan.cut(pod.host());
		pod.kill();
	}

	/**
	 * Remove a lost node and recreate its pod elsewhere.
	 */
	void removeLostNode(int ordinal) {
		Pod pod = pod(ordinal);
		this.pods.remove(ordinal);
		this.lan.leave(pod.host());
		create(ordinal);
	}

	private void create(int ordinal) {
		Lan.Host host = this.lan.join("p" + ordinal);
		this.lan.publish(name(ordinal) + ".vr-peers", host);
		this.pods.put(ordinal, new Pod(ordinal, this.revision, host, this.arguments.apply(ordinal),
				this.logs.resolve(name(ordinal) + ".log")));
	}

	private void terminate(Pod pod) throws InterruptedException {
		long startNanos = System.nanoTime();
		boolean orderly = pod.terminate(GRACE);
		System.out.printf("%s ended %s after %d ms%n", pod, orderly ? "by itself" : "by SIGKILL",
				TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
		this.pods.remove(pod.ordinal());
		this.lan.withdraw(name(pod.ordinal()) + ".vr-peers");
		this.lan.leave(pod.host());
	}

	List<Pod> pods() {
		return List.copyOf(this.pods.values());
	}

	Pod pod(int ordinal) {
		Pod pod = this.pods.get(ordinal);
		if (pod == null) {
			throw new IllegalStateException("There is no pod " + ordinal);
		}
		return pod;
	}

	/**
	 * Return the pods that clients are routed to.
	 */
	List<Pod> endpoints() {
		return this.pods.values().stream().filter(Pod::isEndpoint).toList();
	}

	List<String> urls() {
		return endpoints().stream().map(Pod::url).toList();
	}

	private void probe() {
		for (Pod pod : pods()) {
			pod.ready(isReady(pod));
		}
	}

	private boolean isReady(Pod pod) {
		Integer status = null;
		try {
			status = status(pod);
		}
		catch (IOException ex) {
			// No response, so the pod is starting or stopping
			pod.ready(false);
		}
		return status != null && status == 200;
	}

	private @Nullable Integer status(Pod pod) throws IOException {
		try {
			HttpRequest request = HttpRequest.newBuilder(URI.create(pod.url() + "/actuator/health/readiness"))
				.timeout(PROBE_TIMEOUT)
				.build();
			return this.http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return null;
		}
	}

	@Override
	public void close() {
		this.probes.shutdownNow();
		pods().forEach(Pod::kill);
		this.kubelets.shutdownNow();
	}

}
