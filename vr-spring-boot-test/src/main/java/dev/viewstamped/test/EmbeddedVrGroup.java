package dev.viewstamped.test;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.GroupStatus;
import dev.viewstamped.internal.embedded.EmbeddedContexts;
import dev.viewstamped.internal.embedded.EmbeddedGroup;
import dev.viewstamped.internal.embedded.GroupView;
import dev.viewstamped.internal.feature.backup.BackupExtension;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.Assert;

/**
 * <b>Experimental.</b> One of the groups of an {@link EmbeddedVrCluster}. Each method
 * does for this group what the cluster's method of the same name does for group 0. Member
 * IDs start at 0 in every group. This class is not thread-safe.
 *
 * @see EmbeddedVrCluster#group(int)
 */
public final class EmbeddedVrGroup {

	private static final long POLL_INTERVAL_MILLIS = 20;

	private final EmbeddedGroup group;

	private final IntFunction<ConfigurableApplicationContext> runner;

	private final Duration timeout;

	private final EmbeddedContexts contexts = new EmbeddedContexts();

	/**
	 * Create a group that has not been started.
	 * @param runner runs the application as the member with the given ID
	 */
	EmbeddedVrGroup(EmbeddedGroup group, IntFunction<ConfigurableApplicationContext> runner, Duration timeout) {
		this.group = group;
		this.runner = runner;
		this.timeout = timeout;
	}

	/**
	 * Return the number of this group.
	 * @return the position of this group in its cluster, from 0
	 */
	public int number() {
		return this.group.number();
	}

	/**
	 * Return the number of members.
	 * @return the size of this group
	 */
	public int size() {
		return this.group.size();
	}

	/**
	 * Begin to start all members, without waiting for them.
	 */
	void launch() {
		Map<Integer, Supplier<ConfigurableApplicationContext>> starters = new TreeMap<>();
		for (int memberId = 0; memberId < size(); memberId++) {
			int member = memberId;
			starters.put(member, () -> this.runner.apply(member));
		}
		this.contexts.launch(starters);
	}

	EmbeddedContexts contexts() {
		return this.contexts;
	}

	/**
	 * Wait until all running members are available and agree on the primary.
	 * @see EmbeddedVrCluster#awaitReady()
	 */
	public void awaitReady() {
		await(() -> view().ready());
	}

	/**
	 * Return the application context of a member.
	 * @param memberId the member ID
	 * @return the application context
	 * @see EmbeddedVrCluster#replica(int)
	 */
	public ConfigurableApplicationContext replica(int memberId) {
		ConfigurableApplicationContext context = this.contexts.get(memberId);
		Assert.state(context != null, () -> name(memberId) + " is not running");
		return context;
	}

	/**
	 * Return the status of this group, as seen by the given member.
	 * @param memberId the member ID
	 * @return the status
	 * @see EmbeddedVrCluster#status(int)
	 */
	public GroupStatus status(int memberId) {
		return replica(memberId).getBean(GroupMonitor.class).status();
	}

	/**
	 * Return the member ID of the primary, waiting if necessary until there is one.
	 * @return the member ID of the primary
	 * @see EmbeddedVrCluster#primary()
	 */
	public int primary() {
		await(() -> view().primary() != null);
		ReplicaReport primary = view().primary();
		return (primary != null) ? primary.memberId() : primary();
	}

	/**
	 * Return the lowest ID of a running member that is not the primary.
	 * @return the member ID of a backup
	 * @see EmbeddedVrCluster#backup()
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
	 * Return the base URL of a member's application.
	 * @param memberId the member ID
	 * @return the base URL
	 * @see EmbeddedVrCluster#baseUrl(int)
	 */
	public String baseUrl(int memberId) {
		return this.group.baseUrl(memberId, replica(memberId).getEnvironment());
	}

	/**
	 * Write a backup of a member to a file.
	 * @param memberId the member ID
	 * @param file the file, which is replaced if it exists
	 * @see EmbeddedVrCluster#takeBackup(int, Path)
	 */
	public void takeBackup(int memberId, Path file) {
		takeBackup(memberId, file, false);
	}

	/**
	 * Write a backup of whatever a member has applied to a file.
	 * @param memberId the member ID
	 * @param file the file, which is replaced if it exists
	 * @see EmbeddedVrCluster#takeStaleBackup(int, Path)
	 */
	public void takeStaleBackup(int memberId, Path file) {
		takeBackup(memberId, file, true);
	}

	private void takeBackup(int memberId, Path file, boolean stale) {
		ReplicaGroup member = replica(memberId).getBean(ReplicaGroup.class);
		try {
			member.extension(BackupExtension.class).orElseThrow().backups().take(stale, (_, content) -> {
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
	 * Simulate a crash of a member.
	 * @param memberId the member ID
	 * @see EmbeddedVrCluster#kill(int)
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
	 * Stop a member gracefully.
	 * @param memberId the member ID
	 * @see EmbeddedVrCluster#stop(int)
	 */
	public void stop(int memberId) {
		this.contexts.close(memberId);
	}

	/**
	 * Restart a member that was stopped or killed.
	 * @param memberId the member ID
	 * @see EmbeddedVrCluster#restart(int)
	 */
	public void restart(int memberId) {
		Assert.state(this.contexts.get(memberId) == null, () -> name(memberId) + " is still running. Stop it first");
		this.group.ports().setWebPort(memberId, 0);
		this.contexts.start(memberId, () -> this.runner.apply(memberId));
	}

	private String name(int memberId) {
		return "Member " + memberId + ((number() > 0) ? " of group " + number() : "");
	}

	private GroupView view() {
		return GroupView.of(this.contexts.running());
	}

	private void await(Supplier<Boolean> condition) {
		long start = System.nanoTime();
		while (!condition.get()) {
			if (System.nanoTime() - start > this.timeout.toNanos()) {
				throw new IllegalStateException("Still waiting after " + this.timeout + ": " + describe());
			}
			try {
				TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MILLIS);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				throw new IllegalStateException("Interrupted while waiting: " + describe(), ex);
			}
		}
	}

	private String describe() {
		return ((number() > 0) ? "in group " + number() + ", " : "") + view().describe();
	}

}
