package dev.viewstamped.test;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.viewstamped.GroupStatus;
import dev.viewstamped.internal.embedded.EmbeddedGroup;
import dev.viewstamped.internal.embedded.EmbeddedMember;
import dev.viewstamped.internal.group.LinkSettings;

import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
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
 * An application with partitioned maps can run as {@linkplain Builder#groups several
 * groups}. The methods that deal with members then refer to group 0, and
 * {@link #group(int)} returns the others.
 * <p>
 * This class is not thread-safe.
 */
public final class EmbeddedVrCluster implements AutoCloseable {

	private static final String HOST = "localhost";

	private final Class<?>[] applicationClasses;

	private final Map<String, Object> properties;

	private final Duration timeout;

	private final EmbeddedGroup first;

	private final List<EmbeddedVrGroup> groups = new CopyOnWriteArrayList<>();

	private final GroupUnderTest members;

	private final TestSettings settings = new TestSettings();

	private final VrTestClock clock;

	private EmbeddedVrCluster(Builder builder) {
		this.applicationClasses = builder.applicationClasses;
		this.properties = new LinkedHashMap<>(builder.properties);
		this.timeout = builder.timeout;
		this.first = new EmbeddedGroup(HOST, builder.groups, new int[builder.size]);
		this.members = new GroupUnderTest(
				() -> this.groups.stream().flatMap((group) -> group.contexts().running().stream()).toList(),
				this.timeout);
		this.clock = new VrTestClock(this.members, new TestTime());
		while (groups() < builder.groups) {
			createGroup();
		}
	}

	private EmbeddedVrGroup createGroup() {
		EmbeddedGroup details = this.groups.isEmpty() ? this.first : this.first.furtherGroup(groups(), new int[size()]);
		EmbeddedVrGroup group = new EmbeddedVrGroup(details, (memberId) -> run(details, memberId), this.timeout);
		this.groups.add(group);
		return group;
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
	 * Return the number of members of each group.
	 * @return the size of a group
	 */
	public int size() {
		return this.first.size();
	}

	/**
	 * <b>Experimental.</b> Return the number of groups, including those that were added,
	 * drained or stopped.
	 * @return the number of groups
	 */
	public int groups() {
		return this.groups.size();
	}

	/**
	 * <b>Experimental.</b> Return one of the groups.
	 * @param number the number of the group, from 0
	 * @return the group
	 * @throws IllegalArgumentException if there is no such group
	 */
	public EmbeddedVrGroup group(int number) {
		Assert.isTrue(number >= 0 && number < groups(),
				() -> "'number' must be between 0 and " + (groups() - 1) + ", was " + number);
		return this.groups.get(number);
	}

	/**
	 * Start all members and wait until they are all available. With several groups, also
	 * wait until they are {@linkplain #awaitBalanced() balanced}.
	 * @throws IllegalStateException if the cluster's timeout elapses first
	 */
	public void start() {
		this.groups.forEach(EmbeddedVrGroup::launch);
		try {
			this.groups.forEach((group) -> group.contexts().awaitLaunched());
		}
		catch (RuntimeException ex) {
			closeMembers();
			throw ex;
		}
		awaitReady();
		awaitBalanced();
	}

	/**
	 * <b>Experimental.</b> Start a group with the next number, and wait until its members
	 * are available. It then receives its share of the entries in the background.
	 * @return the new group
	 * @throws IllegalStateException if the cluster has 16 groups, or if its timeout
	 * elapses first
	 * @see #awaitBalanced()
	 */
	public EmbeddedVrGroup addGroup() {
		Assert.state(groups() < LinkSettings.MAX_GROUPS,
				() -> "A cluster cannot have more than " + LinkSettings.MAX_GROUPS + " groups");
		EmbeddedVrGroup group = createGroup();
		group.launch();
		group.contexts().awaitLaunched();
		group.awaitReady();
		return group;
	}

	/**
	 * <b>Experimental.</b> Wait until every group with running members has registered and
	 * owns its share of the slots, and all members know that. Returns at once if there is
	 * only one group.
	 * @throws IllegalStateException if the cluster's timeout elapses first
	 */
	public void awaitBalanced() {
		if (groups() > 1) {
			this.members.awaitBalanced();
		}
	}

	/**
	 * Wait until all running members are available and agree on the primary of their
	 * group. Groups other than group 0 are skipped if they have no running member.
	 * @throws IllegalStateException if the cluster's timeout elapses first
	 */
	public void awaitReady() {
		this.groups.stream()
			.filter((group) -> group.number() == 0 || !group.runningMembers().isEmpty())
			.forEach(EmbeddedVrGroup::awaitReady);
	}

	/**
	 * Return the application context of a member.
	 * @param memberId the member ID
	 * @return the application context
	 * @throws IllegalStateException if the member is not running
	 */
	public ConfigurableApplicationContext replica(int memberId) {
		return group(0).replica(memberId);
	}

	/**
	 * Return the status of the group, as seen by the given member.
	 * @param memberId the member ID
	 * @return the status
	 * @throws IllegalStateException if the member is not running
	 */
	public GroupStatus status(int memberId) {
		return group(0).status(memberId);
	}

	/**
	 * Return the member ID of the primary, waiting if necessary until one of the running
	 * members is the primary.
	 * @return the member ID of the primary
	 * @throws IllegalStateException if the cluster's timeout elapses first
	 */
	public int primary() {
		return group(0).primary();
	}

	/**
	 * Return the lowest ID of a running member that is not the primary, waiting if
	 * necessary until there is a primary.
	 * @return the member ID of a backup
	 * @throws IllegalStateException if only the primary is running, or if the cluster's
	 * timeout elapses first
	 */
	public int backup() {
		return group(0).backup();
	}

	/**
	 * Return the members that have been started, and not stopped or killed since.
	 * @return their IDs, in ascending order
	 */
	public List<Integer> runningMembers() {
		return group(0).runningMembers();
	}

	/**
	 * Return the base URL of a member's application. The port changes each time the
	 * member restarts.
	 * @param memberId the member ID
	 * @return the base URL, including the context path and without a trailing slash
	 * @throws IllegalStateException if the member is not running
	 */
	public String baseUrl(int memberId) {
		return group(0).baseUrl(memberId);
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
		group(0).takeBackup(memberId, file);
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
		group(0).takeStaleBackup(memberId, file);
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
		group(0).kill(memberId);
	}

	/**
	 * Stop a member gracefully, as a deployment would. Blocks until the other members can
	 * continue without it. Does nothing if the member is not running.
	 * @param memberId the member ID
	 */
	public void stop(int memberId) {
		group(0).stop(memberId);
	}

	/**
	 * Restart a member that was stopped or killed, and wait until its application has
	 * started. The replica may still be recovering when this method returns.
	 * @param memberId the member ID
	 * @throws IllegalStateException if the member is running
	 */
	public void restart(int memberId) {
		group(0).restart(memberId);
	}

	/**
	 * Close all members and delete their data on disk. The data is retained if
	 * {@code vr.storage.directory} was set as a property of this cluster.
	 */
	@Override
	public void close() {
		closeMembers();
		this.settings.destroy();
	}

	/**
	 * Close the members of all groups. Group 0 grants the locks and is closed last, so
	 * that the other groups can release theirs.
	 */
	private void closeMembers() {
		for (int number = groups() - 1; number >= 0; number--) {
			group(number).contexts().close();
		}
	}

	private ConfigurableApplicationContext run(EmbeddedGroup group, int memberId) {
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
		// A separate source lets the member tell the user's settings from assigned ones
		return new EmbeddedMember(group, memberId, properties,
				List.of(new MapPropertySource("vrEmbeddedCluster", this.properties)))
			.run(application);
	}

	/**
	 * Builder for an {@link EmbeddedVrCluster}.
	 */
	public static final class Builder {

		private final Class<?>[] applicationClasses;

		private final Map<String, Object> properties = new LinkedHashMap<>();

		private int size = 3;

		private int groups = 1;

		private Duration timeout = Duration.ofSeconds(30);

		private Builder(Class<?>[] applicationClasses) {
			Assert.notEmpty(applicationClasses, "'applicationClasses' must not be empty");
			this.applicationClasses = applicationClasses.clone();
		}

		/**
		 * Set the number of members of each group. The default is 3.
		 * @param size the number of members
		 * @return this builder
		 */
		public Builder size(int size) {
			Assert.isTrue(size > 0, () -> "'size' must be positive, was " + size);
			this.size = size;
			return this;
		}

		/**
		 * <b>Experimental.</b> Set the number of groups. The default is 1. With more, the
		 * application must declare a partitioned map.
		 * @param groups the number of groups, from 1 to 16
		 * @return this builder
		 */
		public Builder groups(int groups) {
			Assert.isTrue(groups > 0 && groups <= LinkSettings.MAX_GROUPS,
					() -> "'groups' must be between 1 and " + LinkSettings.MAX_GROUPS + ", was " + groups);
			this.groups = groups;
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
