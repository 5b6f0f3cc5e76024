package dev.viewstamped.embedded;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.function.Function;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.HeldLock;
import dev.viewstamped.LeaderLifecycle;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedLocks;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.web.ConnectionDrain;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.Banner.Mode;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.SpringProperties;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests how the group follows the start, the pause and the stop of an application.
 */
@Tag("thorough")
@Timeout(120)
class ApplicationLifeTests {

	private static final String VIRTUAL = "spring.threads.virtual.enabled=true";

	private static final String AWAITS = "spring.task.execution.shutdown.await-termination=true,spring.task.execution.shutdown.await-termination-period=30s,"
			+ "spring.task.scheduling.shutdown.await-termination=true,spring.task.scheduling.shutdown.await-termination-period=30s";

	private static final String ACCEPTS = "spring.task.execution.pool.shutdown.accept-tasks-after-context-close=true";

	private static final Set<Thread> threadsOfOtherTests = Thread.getAllStackTraces().keySet();

	@ParameterizedTest
	@ValueSource(strings = { AWAITS, ACCEPTS + "," + AWAITS, VIRTUAL + "," + AWAITS })
	void tasksThatSpringAwaitsCanCallTheGroup(String properties) throws InterruptedException {
		Tasks tasks;
		try (ConfigurableApplicationContext context = worker(Counter.class, Tasks.class)
			.properties(properties.split(","))
			.properties("spring.task.scheduling.pool.size=2")
			.run()) {
			tasks = context.getBean(Tasks.class);
			tasks.async();
			Awaitility.await().until(() -> tasks.started().size() == 3);
		}
		assertThat(tasks.finished()).containsExactlyInAnyOrder("async", "rate", "delay");
	}

	@Test
	void taskWithAFixedDelayCanCallTheGroupOnAVirtualThread() {
		Tasks tasks;
		try (ConfigurableApplicationContext context = worker(Counter.class, Tasks.class).properties(VIRTUAL).run()) {
			tasks = context.getBean(Tasks.class);
			Awaitility.await().until(() -> tasks.started().contains("delay"));
		}
		assertThat(tasks.finished()).contains("delay");
	}

	@ParameterizedTest
	@ValueSource(strings = { ACCEPTS, ACCEPTS + "," + AWAITS, ACCEPTS + "," + VIRTUAL })
	void executorAcceptsTasksAfterTheCloseIfItIsSetTo(String properties) {
		CompletableFuture<Future<?>> late = new CompletableFuture<>();
		worker().properties(properties.split(","))
			.initializers((GenericApplicationContext context) -> context.registerBean(DisposableBean.class, () -> {
				AsyncTaskExecutor executor = context.getBean("applicationTaskExecutor", AsyncTaskExecutor.class);
				return () -> late.complete(executor.submit(() -> "done"));
			}, (definition) -> definition.setDependsOn("applicationTaskExecutor")))
			.run()
			.close();
		assertThat(late).isCompleted();
	}

	@ParameterizedTest
	@ValueSource(classes = { Listener.class, Leader.class })
	void workerWithWorkStaysUp(Class<?> bean) {
		try (ConfigurableApplicationContext _ = worker(Counter.class, bean).run()) {
			assertStaysUp();
		}
		awaitExit();
	}

	@Test
	void workerWithPeersStaysUp() {
		try (ConfigurableApplicationContext _ = worker(Counter.class)
			.properties("vr.members=localhost:1,localhost:2,localhost:3", "vr.member-id=0", "vr.transport.port=0",
					"vr.transport.trusted-network=true", "vr.drain.timeout=0s")
			.run()) {
			assertStaysUp();
		}
		awaitExit();
	}

	@Test
	void workerStaysUpWhileItHasPendingTimers(@TempDir Path directory) {
		String storage = "vr.storage.directory=" + directory;
		UUID timer;
		try (ConfigurableApplicationContext context = worker(Counter.class, Ticker.class, Planner.class)
			.properties(storage)
			.run()) {
			awaitExit();
			timer = context.getBean(Planner.class).plan();
			assertStaysUp();
		}
		awaitExit();
		try (ConfigurableApplicationContext context = worker(Counter.class, Ticker.class, Planner.class)
			.properties(storage)
			.run()) {
			assertStaysUp();
			context.getBean(Planner.class).cancel(timer);
			awaitExit();
		}
	}

	@Test
	void batchProgramExits() throws InterruptedException {
		// The lease of a lock is a timer of the library
		try (ConfigurableApplicationContext context = worker(Counter.class).properties("vr.locks.lease=1h").run();
				HeldLock _ = context.getBean(ReplicatedLocks.class).lock("batch")) {
			awaitExit();
		}
		try (ConfigurableApplicationContext _ = worker(Listener.class).properties("spring.main.keep-alive=false")
			.run()) {
			assertThat(keepsJvmAlive()).isFalse();
		}
	}

	private static void assertStaysUp() {
		Awaitility.await()
			.pollDelay(Duration.ZERO)
			.during(Duration.ofSeconds(1))
			.failFast(() -> !keepsJvmAlive())
			.until(ApplicationLifeTests::keepsJvmAlive);
	}

	private static void awaitExit() {
		Awaitility.await().until(() -> !keepsJvmAlive());
	}

	private static boolean keepsJvmAlive() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.anyMatch((thread) -> !thread.isDaemon() && thread.getName().startsWith("vr-")
					&& !threadsOfOtherTests.contains(thread));
	}

	@Test
	void checkpointIsRefused() {
		// Spring reads the property once, and must not act on it in later tests
		new DefaultLifecycleProcessor();
		SpringProperties.setProperty("spring.context.checkpoint", "onRefresh");
		try {
			assertThatThrownBy(worker(Counter.class)::run).rootCause()
				.hasMessageContainingAll("spring.context.checkpoint", "same identity");
		}
		finally {
			SpringProperties.setProperty("spring.context.checkpoint", null);
		}
	}

	@Test
	void pausedContextFiresNoTimerAndDeliversNoEvent() {
		try (ConfigurableApplicationContext context = worker(Counter.class, Ticker.class, Listener.class).run()) {
			VrOperations vr = context.getBean(VrOperations.class);
			List<String> heard = context.getBean(Listener.class).heard;
			context.pause();
			vr.execute(new Tick(true));
			Awaitility.await().during(Duration.ofMillis(500)).until(heard::isEmpty);
			assertThat(context.getBean(Counter.class).add()).isEqualTo(2);
			context.restart();
			Awaitility.await().until(() -> heard.size() == 4);
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void stopSendsNoMalformedResponseOverHttp2(WebApplicationType stack) throws Exception {
		try (HttpClient http = HttpClient.newHttpClient();
				ConfigurableApplicationContext context = worker(Counter.class).web(stack)
					.properties("server.port=0", "server.http2.enabled=true", "vr.transport.port=0")
					.run()) {
			HttpRequest request = HttpRequest
				.newBuilder(URI
					.create("http://localhost:" + context.getEnvironment().getProperty("local.server.port") + "/none"))
				.build();
			assertThat(http.send(request, BodyHandlers.discarding()).version()).isEqualTo(HttpClient.Version.HTTP_2);
			context.getBean(ConnectionDrain.class).start();
			assertThat(http.send(request, BodyHandlers.discarding()).headers().map()).doesNotContainKey("connection");
		}
	}

	private static SpringApplicationBuilder worker(Class<?>... beans) {
		return new SpringApplicationBuilder(beans).sources(Application.class)
			.bannerMode(Mode.OFF)
			.web(WebApplicationType.NONE);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableAsync(proxyTargetClass = true)
	@EnableScheduling
	static class Application {

	}

	static class Counter {

		private final ReplicatedValue<Integer> count;

		Counter(ReplicatedState state) {
			this.count = state.value("count", Integer.class, 0);
		}

		@ReplicatedCommand("add")
		int add() {
			this.count.set(this.count.get() + 1);
			return this.count.get();
		}

	}

	record Tick(boolean again) implements Command<Void> {
	}

	record Ticked() {
	}

	static class Planner {

		private final CommandContext context;

		private final Function<Instant, UUID> schedule;

		Planner(CommandContext context) {
			this.context = context;
			this.schedule = (when) -> context.schedule(when, new Tick(false));
		}

		@ReplicatedCommand("plan")
		UUID plan() {
			return this.schedule.apply(this.context.time().plus(Duration.ofDays(1)));
		}

		@ReplicatedCommand("cancel")
		void cancel(UUID timer) {
			this.context.cancel(timer);
		}

	}

	static class Ticker {

		private final Counter counter;

		Ticker(Counter counter) {
			this.counter = counter;
		}

		@ReplicatedCommand
		void tick(Tick command, CommandContext context) {
			this.counter.add();
			context.publish(new Ticked());
			if (command.again()) {
				context.schedule(context.time(), new Tick(false));
			}
		}

	}

	static class Listener {

		final List<String> heard = new CopyOnWriteArrayList<>();

		@ReplicatedEventListener(id = "one", delivery = Delivery.ONE_INSTANCE)
		void atOne(Ticked event) {
			this.heard.add("one");
		}

		@ReplicatedEventListener(delivery = Delivery.EVERY_INSTANCE)
		void atEvery(Ticked event) {
			this.heard.add("every");
		}

	}

	static class Leader implements LeaderLifecycle {

		@Override
		public void start(long fencingToken) {
		}

		@Override
		public void stop() {
		}

	}

	static class Tasks implements ApplicationListener<ContextClosedEvent> {

		private final Set<String> started = ConcurrentHashMap.newKeySet();

		private final Set<String> finished = ConcurrentHashMap.newKeySet();

		private final CountDownLatch closing = new CountDownLatch(1);

		private final Counter counter;

		Tasks(Counter counter) {
			this.counter = counter;
		}

		Set<String> started() {
			return this.started;
		}

		Set<String> finished() {
			return this.finished;
		}

		@Async
		void async() throws InterruptedException {
			work("async");
		}

		@Scheduled(fixedRate = 3_600_000)
		void atFixedRate() throws InterruptedException {
			work("rate");
		}

		@Scheduled(fixedDelay = 3_600_000)
		void withFixedDelay() throws InterruptedException {
			work("delay");
		}

		private void work(String name) throws InterruptedException {
			this.started.add(name);
			this.closing.await();
			// Outlast a stop that does not wait
			Thread.sleep(1500);
			this.counter.add();
			this.finished.add(name);
		}

		@Override
		public void onApplicationEvent(ContextClosedEvent event) {
			this.closing.countDown();
		}

	}

}
