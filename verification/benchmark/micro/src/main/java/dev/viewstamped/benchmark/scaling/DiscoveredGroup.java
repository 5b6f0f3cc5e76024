package dev.viewstamped.benchmark.scaling;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.VrOperations;
import dev.viewstamped.autoconfigure.VrDiscovery;
import dev.viewstamped.benchmark.scaling.Store.PutGlobal;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.Assert;

/**
 * Instances in this JVM that form a group by discovery. Three of them vote, and the
 * others are standbys.
 */
final class DiscoveredGroup implements AutoCloseable {

	private final String secret = UUID.randomUUID().toString();

	private final List<String> addresses = new CopyOnWriteArrayList<>();

	private final List<Instance> instances = new ArrayList<>();

	DiscoveredGroup(int size) throws IOException {
		for (int i = 0; i < size; i++) {
			launch();
		}
		long deadlineNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
		while (!this.instances.stream().allMatch((instance) -> instance.status().available())) {
			Assert.state(System.nanoTime() - deadlineNanos < 0, "The group has not formed");
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
		}
	}

	private void launch() throws IOException {
		int port;
		try (ServerSocket socket = new ServerSocket(0)) {
			port = socket.getLocalPort();
		}
		VrDiscovery discovery = () -> this.addresses;
		SpringApplicationBuilder application = new SpringApplicationBuilder(Store.Application.class)
			.properties("spring.main.banner-mode=off", "logging.level.root=error", "server.port=" + port,
					"vr.transport.secret=" + this.secret)
			.initializers((context) -> context.getBeanFactory().registerSingleton("discovery", discovery));
		// All threads of the instance inherit the group, which attributes their CPU time
		ThreadGroup threads = new ThreadGroup("instance-" + port);
		ConfigurableApplicationContext context = CompletableFuture
			.supplyAsync(application::run, (task) -> new Thread(threads, task).start())
			.join();
		this.instances.add(new Instance(context, context.getBean(VrOperations.class), threads));
		this.addresses.add("127.0.0.1:" + port);
	}

	/**
	 * Call random instances for one turn, as a load balancer would.
	 * @return the CPU time of the library's threads in the primary
	 */
	double cpuNanosPerCommand(int callers) {
		Instance primary = this.instances.stream().filter((it) -> it.status().isPrimary()).findFirst().orElseThrow();
		Map<Thread, Long> before = primary.cpuNanos();
		Turn turn = Turn.run(callers,
				() -> this.instances.get(ThreadLocalRandom.current().nextInt(this.instances.size()))
					.operations()
					.execute(new PutGlobal(0)));
		return primary.cpuNanos()
			.entrySet()
			.stream()
			.mapToDouble((it) -> Math.max(0, it.getValue() - before.getOrDefault(it.getKey(), 0L)))
			.sum() / turn.calls();
	}

	@Override
	public void close() {
		this.instances.forEach((instance) -> instance.context().close());
	}

	private record Instance(ConfigurableApplicationContext context, VrOperations operations, ThreadGroup threads) {

		GroupStatus status() {
			return this.context.getBean(GroupMonitor.class).status();
		}

		Map<Thread, Long> cpuNanos() {
			Thread[] all = new Thread[1000];
			return Arrays.stream(all, 0, this.threads.enumerate(all))
				.filter((thread) -> thread.getName().startsWith("vr-"))
				.collect(Collectors.toMap(Function.identity(),
						(thread) -> ManagementFactory.getThreadMXBean().getThreadCpuTime(thread.threadId())));
		}

	}

}
