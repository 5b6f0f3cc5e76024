package dev.viewstamped.embedded;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.replica.port.ReplicaReport;

import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.Assert;

/**
 * A replica group that runs in one JVM, for use in tests. Each member has its own
 * application context and a web server on a random port, and the members communicate over
 * real connections.
 *
 * <pre class="code">
 * try (EmbeddedVrCluster cluster = EmbeddedVrCluster.of(ShopApplication.class).build()) {
 *     cluster.start();
 *     cluster.kill(cluster.primary());
 *     ...
 * }
 * </pre>
 *
 * This class is not thread-safe.
 */
public final class EmbeddedVrCluster implements AutoCloseable {

	private static final String HOST = "localhost";

	private static final long POLL_INTERVAL_MILLIS = 20;

	private final Class<?>[] applicationClasses;

	private final Map<String, Object> properties;

	private final Duration timeout;

	private final EmbeddedGroup group;

	private final EmbeddedContexts contexts = new EmbeddedContexts();

	private final TestSettings settings = new TestSettings();

	private final VrTestClock clock;

	private EmbeddedVrCluster(Builder builder) {
		this.applicationClasses = builder.applicationClasses;
		this.properties = new LinkedHashMap<>(builder.properties);
		this.timeout = builder.timeout;
		this.group = new EmbeddedGroup(HOST, new int[builder.size]);
		this.clock = new VrTestClock(new GroupUnderTest(this.contexts::running, this.timeout), new TestTime());
	}

	/**
	 * Create a builder for a cluster that runs the given application.
	 * @param applicationClasses the primary sources of each member's application
	 * @return a new builder
	 */
	public static Builder of(Class<?>... applicationClasses) {
		return new Builder(applicationClasses);
	}

	/**
	 * Return the number of members.
	 * @return the size of the cluster
	 */
	public int size() {
		return this.group.size();
	}

	/**
	 * Start all members and wait until they are all available.
	 * @throws IllegalStateException if the cluster's timeout elapses first
	 */
	public void start() {
		Map<Integer, Supplier<ConfigurableApplicationContext>> starters = new TreeMap<>();
		for (int memberId = 0; memberId < size(); memberId++) {
			int member = memberId;
			starters.put(member, () -> run(member));
		}
		this.contexts.start(starters);
		awaitReady();
	}

	/**
	 * Wait until all running members are available and agree on the primary.
	 * @throws IllegalStateException if the cluster's timeout elapses first
	 */
	public void awaitReady() {
		await(() -> view().ready());
	}

	/**
	 * Return the application context of a member.
	 * @param memberId the member ID
	 * @return the application context
	 * @throws IllegalStateException if the member is not running
	 */
	public ConfigurableApplicationContext replica(int memberId) {
		ConfigurableApplicationContext context = this.contexts.get(memberId);
		Assert.state(context != null, () -> "Member " + memberId + " is not running");
		return context;
	}

	/**
	 * Return the status of the group, as seen by the given member.
	 * @param memberId the member ID
	 * @return the status
	 * @throws IllegalStateException if the member is not running
	 */
	public GroupStatus status(int memberId) {
		return replica(memberId).getBean(GroupMonitor.class).status();
	}

	/**
	 * Return the member ID of the primary, waiting if necessary until one of the running
	 * members is the primary.
	 * @return the member ID of the primary
	 * @throws IllegalStateException if the cluster's timeout elapses first
	 */
	public int primary() {
		await(() -> view().primary() != null);
		ReplicaReport primary = view().primary();
		return (primary != null) ? primary.memberId() : primary();
	}

	/**
	 * Return the lowest ID of a running member that is not the primary, waiting if
	 * necessary until there is a primary.
	 * @return the member ID of a backup
	 * @throws IllegalStateException if only the primary is running, or if the cluster's
	 * timeout elapses first
	 */
	public int backup() {
		int primary = primary();
		return runningMembers().stream()
			.filter((memberId) -> memberId != primary)
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("There is no backup, because only the primary is running"));
	}

	/**
	 * Return the members that have been started, and not stopped or killed since.
	 * @return their IDs, in ascending order
	 */
	public List<Integer> runningMembers() {
		return this.contexts.runningMembers();
	}

	/**
	 * Return the base URL of a member's application. The port changes each time the
	 * member restarts.
	 * @param memberId the member ID
	 * @return the base URL, including the context path and without a trailing slash
	 * @throws IllegalStateException if the member is not running
	 */
	public String baseUrl(int memberId) {
		return this.group.baseUrl(memberId, replica(memberId).getEnvironment());
	}

	/**
	 * Return the clock that moves the time of all members, including those that restart
	 * later. It is also a bean of each member.
	 * @return the clock
	 */
	public VrTestClock clock() {
		return this.clock;
	}

	/**
	 * Write a backup of a member to a file, as {@code POST /actuator/vr/backup} would. It
	 * includes every command that was acknowledged before this call.
	 * @param memberId the member ID
	 * @param file the file, which is replaced if it exists
	 * @throws IllegalStateException if the member is not running, or is taking another
	 * backup
	 * @throws dev.viewstamped.ReplicaUnavailableException if the member has no state or
	 * cannot reach a quorum
	 * @throws UncheckedIOException if the file cannot be written
	 */
	public void takeBackup(int memberId, Path file) {
		takeBackup(memberId, file, false);
	}

	/**
	 * Write a backup of whatever a member has applied to a file. It needs no quorum, and
	 * may lack acknowledged commands.
	 * @param memberId the member ID
	 * @param file the file, which is replaced if it exists
	 * @throws IllegalStateException if the member is not running, or is taking another
	 * backup
	 * @throws dev.viewstamped.ReplicaUnavailableException if the member has no state
	 * @throws UncheckedIOException if the file cannot be written
	 */
	public void takeStaleBackup(int memberId, Path file) {
		takeBackup(memberId, file, true);
	}

	private void takeBackup(int memberId, Path file, boolean stale) {
		ReplicaGroup member = replica(memberId).getBean(ReplicaGroup.class);
		try {
			member.extension(BackupExtension.class).orElseThrow().backups().take(stale, (header, content) -> {
				try (OutputStream out = Files.newOutputStream(file)) {
					content.writeTo(out);
				}
			});
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Failed to write the backup " + file, ex);
		}
	}

	/**
	 * Simulate a crash of a member. The member sends no further messages, writes no final
	 * checkpoint, and does not wait for running listeners or tasks. Its locks remain held
	 * until their lease expires, and {@code stop()} is not called on the application's
	 * leader or {@code Lifecycle} beans. Since the JVM keeps running, the member's
	 * context is then closed to destroy its beans and free their resources. Calls to the
	 * group from a destroy method fail. Does nothing if the member is not running.
	 * @param memberId the member ID
	 */
	public void kill(int memberId) {
		ConfigurableApplicationContext context = this.contexts.get(memberId);
		if (context != null) {
			context.getBeanProvider(KillableLifecycleProcessor.class).ifAvailable(KillableLifecycleProcessor::kill);
			context.getBeanProvider(ReplicaGroup.class).ifAvailable(ReplicaGroup::kill);
			this.contexts.close(memberId);
		}
	}

	/**
	 * Stop a member gracefully, as a deployment would. Blocks until the other members can
	 * continue without it. Does nothing if the member is not running.
	 * @param memberId the member ID
	 */
	public void stop(int memberId) {
		this.contexts.close(memberId);
	}

	/**
	 * Restart a member that was stopped or killed, and wait until its application has
	 * started. The replica may still be recovering when this method returns.
	 * @param memberId the member ID
	 * @throws IllegalStateException if the member is running
	 */
	public void restart(int memberId) {
		Assert.state(this.contexts.get(memberId) == null,
				() -> "Member " + memberId + " is still running. Stop it first");
		this.group.setPort(memberId, 0);
		this.contexts.start(memberId, () -> run(memberId));
	}

	/**
	 * Close all members and delete their data on disk. The data is retained if
	 * {@code vr.storage.directory} was set as a property of this cluster.
	 */
	@Override
	public void close() {
		this.contexts.close();
		this.settings.destroy();
	}

	private ConfigurableApplicationContext run(int memberId) {
		Map<String, Object> properties = this.settings.properties();
		properties.putAll(this.properties);
		properties.put("server.port", 0);
		properties.put("server.shutdown", "immediate");
		properties.put("spring.jmx.enabled", "false");
		properties.put("spring.main.banner-mode", "off");
		SpringApplication application = new SpringApplication(this.applicationClasses);
		application.setMainApplicationClass(this.applicationClasses[0]);
		application.addInitializers(KillableLifecycleProcessor::register, this.clock::registerIn);
		application.setRegisterShutdownHook(false);
		application.setBannerMode(Banner.Mode.OFF);
		return new EmbeddedMember(this.group, memberId, properties, List.of()).run(application);
	}

	private GroupView view() {
		return GroupView.of(this.contexts.running());
	}

	private void await(Supplier<Boolean> condition) {
		long start = System.nanoTime();
		while (!condition.get()) {
			if (System.nanoTime() - start > this.timeout.toNanos()) {
				throw new IllegalStateException("Still waiting after " + this.timeout + ": " + view().describe());
			}
			try {
				TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				throw new IllegalStateException("Interrupted while waiting: " + view().describe(), ex);
			}
		}
	}

	/**
	 * Builder for an {@link EmbeddedVrCluster}.
	 */
	public static final class Builder {

		private final Class<?>[] applicationClasses;

		private final Map<String, Object> properties = new LinkedHashMap<>();

		private int size = 3;

		private Duration timeout = Duration.ofSeconds(30);

		private Builder(Class<?>[] applicationClasses) {
			Assert.notEmpty(applicationClasses, "'applicationClasses' must not be empty");
			this.applicationClasses = applicationClasses.clone();
		}

		/**
		 * Set the number of members. The default is 3.
		 * @param size the number of members
		 * @return this builder
		 */
		public Builder size(int size) {
			Assert.isTrue(size > 0, () -> "'size' must be positive, was " + size);
			this.size = size;
			return this;
		}

		/**
		 * Set a property on all members. It takes precedence over the application's own
		 * configuration.
		 * @param name the property name
		 * @param value the property value
		 * @return this builder
		 */
		public Builder property(String name, Object value) {
			this.properties.put(name, value);
			return this;
		}

		/**
		 * Set properties on all members. They take precedence over the application's own
		 * configuration.
		 * @param properties the properties to set
		 * @return this builder
		 */
		public Builder properties(Map<String, ?> properties) {
			this.properties.putAll(properties);
			return this;
		}

		/**
		 * Set the maximum time to wait for the group. The default is 30 seconds.
		 * @param timeout the timeout
		 * @return this builder
		 */
		public Builder timeout(Duration timeout) {
			this.timeout = timeout;
			return this;
		}

		/**
		 * Build the cluster without starting it.
		 * @return the cluster
		 */
		public EmbeddedVrCluster build() {
			return new EmbeddedVrCluster(this);
		}

	}

}
