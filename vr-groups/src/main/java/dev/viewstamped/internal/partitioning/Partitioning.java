package dev.viewstamped.internal.partitioning;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;

import dev.viewstamped.GroupMonitor;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.group.GroupSettings.LocalReplica;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.group.SeveralGroups;
import dev.viewstamped.internal.map.ReplicatedMaps;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.runtime.NodeRuntime;
import dev.viewstamped.internal.runtime.ReplicaRuntime;
import dev.viewstamped.internal.shard.ShardMember;
import dev.viewstamped.internal.shard.member.ShardStatistics;
import dev.viewstamped.internal.shard.model.ShardCodec;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.model.ShardState;
import dev.viewstamped.internal.shard.routing.Router;
import dev.viewstamped.internal.shard.routing.ShardAdmin;
import dev.viewstamped.internal.shard.routing.ShardLink;
import dev.viewstamped.internal.shard.routing.ShardLinks;
import dev.viewstamped.internal.shard.routing.Topology;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.template.PartitionRouter;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.SharedSecret;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Connects a {@link ReplicaGroup} to the other groups of its application. It stays idle,
 * without a thread or a connection, unless the application declares a partitioned map or
 * makes a call with partition keys. A witness takes no part.
 */
public final class Partitioning implements SeveralGroups {

	private static final Log logger = NonBlockingLog.of(Partitioning.class);

	/**
	 * The number of threads that retry calls. One is not enough, because completing a
	 * call may run a callback of the application, which can block.
	 */
	private static final int RETRY_THREADS = 4;

	private final GroupSettings settings;

	private final ReplicatedMaps maps;

	private final NodeRuntime runtime;

	private final GroupThreads threads;

	private final ClientLinks links;

	private final Topology topology;

	private final Router router;

	private final ShardAdmin admin;

	private final @Nullable ShardMember member;

	private final ThreadPoolExecutor retries;

	private final AtomicBoolean warned = new AtomicBoolean();

	private volatile boolean following;

	private boolean running;

	private @Nullable Future<?> polling;

	public Partitioning(LocalGroup local) {
		this.settings = local.settings();
		this.maps = local.service().maps();
		this.runtime = local.runtime();
		this.threads = local.threads();
		this.links = new ClientLinks(this.settings, linkTo(local), local.allowance(), local.time(), this.threads);
		this.topology = new Topology(this.links, System::nanoTime);
		this.retries = this.threads.fixedPool("retry", RETRY_THREADS);
		// After shutdown, run a retry inline, so that its call fails instead of hanging
		this.retries.setRejectedExecutionHandler((task, _) -> task.run());
		this.router = new Router(this.topology, this.links, this::retry, System::nanoTime, new Random(), this::follow);
		ShardCodec.Mac mac = new GroupMac(this.settings.transport().secret());
		this.admin = new ShardAdmin(this.topology, this.links, mac);
		LocalReplica replica = this.settings.replica();
		this.member = (replica != null && !this.settings.isWitness()) ? new ShardMember(local.service(),
				new ReplicaAsLocalShard(this.settings, (ReplicaRuntime) this.runtime), this.links, this.topology, mac,
				Duration.ofNanos(replica.options().limits().commandTimeoutNanos()), System::nanoTime,
				new SecureRandom()) : null;
		this.topology.addListener((groups) -> {
			if (groups.size() > 1) {
				warnOfMemoryMode();
			}
		});
	}

	/**
	 * Return the instance of a group that was built with this module.
	 */
	public static Partitioning of(ReplicaGroup group) {
		return (Partitioning) group.groups();
	}

	private static ShardLink linkTo(LocalGroup local) {
		GroupMonitor monitor = local.runtime().monitor();
		VrClient settlements = local.settings().isWitness() ? local.client() : local.runtime().secondClient();
		return new ClientLinks.Local(local.client(), settlements, () -> monitor.status().available());
	}

	private void retry(Duration delay, Runnable task) {
		CompletableFuture.delayedExecutor(delay.toNanos(), TimeUnit.NANOSECONDS, this.retries).execute(task);
	}

	/**
	 * Start tracking the other groups if the application has partitioned maps.
	 * @throws StartupException if it has none, although this is not group 0
	 */
	@Override
	public void register() {
		int number = this.settings.links().number();
		if (!this.maps.hasPartitioned()) {
			if (number > 0) {
				throw StartupException.ofProperty("vr.groups.number", number,
						"the application declares no partitioned map, so all of its state belongs to group 0",
						"Declare the maps to spread with ReplicatedState.partitionedMap, or run only one group: "
								+ "remove 'vr.groups.*' and 'vr.embedded.groups'.");
			}
			return;
		}
		if (number > 0) {
			warnOfMemoryMode();
		}
		if (this.member != null) {
			((ReplicaRuntime) this.runtime).onTick(this.member::tick);
		}
		follow();
	}

	private void warnOfMemoryMode() {
		LocalReplica replica = this.settings.replica();
		if (replica != null && replica.storage() == null && !this.warned.getAndSet(true)) {
			logger.warn("Group '" + this.settings.transport().group() + "' is one of several groups, but keeps "
					+ "its state in memory only. If any one group loses its state, all of them must be restored from "
					+ "a backup. Set 'vr.storage.mode=durable'");
		}
	}

	@Override
	public void follow() {
		if (!this.following) {
			this.following = true;
			poll();
		}
	}

	@Override
	public PartitionRouter router() {
		return this.router;
	}

	@Override
	public VrClient first() {
		return this.links.first().calls();
	}

	@Override
	public List<Group> groups() {
		return this.topology.groups()
			.stream()
			.map((entry) -> new Group(entry.number(), Objects.requireNonNull(entry.id()),
					() -> this.links.to(entry).calls()))
			.toList();
	}

	@Override
	public int ownerOf(int slot) {
		return this.topology.ownerOf(slot);
	}

	@Override
	public void addListener(Runnable listener) {
		this.topology.addListener((_) -> listener.run());
	}

	@Override
	public synchronized void start() {
		this.running = true;
		this.links.start();
		poll();
	}

	private synchronized void poll() {
		if (this.running && this.following && this.polling == null) {
			this.polling = this.threads.repeat(Topology.TICK_INTERVAL, this.topology::tick);
		}
	}

	@Override
	public void stop(Duration timeout) {
		synchronized (this) {
			this.running = false;
			if (this.polling != null) {
				this.polling.cancel(false);
			}
		}
		this.links.close(timeout);
		this.retries.shutdown();
	}

	@Override
	public boolean isActive() {
		return this.following;
	}

	/**
	 * Let a feature answer the queries of other members, unless this is a witness.
	 * @see ShardMember#answerFeatureQueriesWith
	 */
	public void answerFeatureQueriesWith(BiFunction<byte[], ShardState, Object> answers) {
		if (this.member != null) {
			this.member.answerFeatureQueriesWith(answers);
		}
	}

	public ShardLinks links() {
		return this.links;
	}

	/**
	 * Return this process's status report for a group, if that group has a primary.
	 * @param other the group, or {@code null} for the local group
	 * @return the report, or {@code null} if no primary of the group is reachable
	 */
	public @Nullable NodeReport reportWithPrimary(@Nullable ShardEntry other) {
		ShardLink link = (other != null) ? this.links.to(other) : this.links.local();
		if (!link.hasPrimary()) {
			return null;
		}
		return (other == null || link == this.links.local()) ? this.runtime.report() : this.links.reportOf(other);
	}

	public Topology topology() {
		return this.topology;
	}

	public ShardAdmin admin() {
		return this.admin;
	}

	/**
	 * Return the counters of the local replica.
	 * @return the counters, or {@code null} for a client or a witness
	 */
	public @Nullable ShardStatistics statistics() {
		return (this.member != null) ? this.member.statistics() : null;
	}

	private record GroupMac(SharedSecret secret) implements ShardCodec.Mac {

		private static final String PURPOSE = "group message";

		@Override
		public byte[] sign(byte[] message) {
			return this.secret.sign(PURPOSE, message);
		}

		@Override
		public boolean verify(byte[] signature, byte[] message) {
			return this.secret.verify(signature, PURPOSE, message);
		}

	}

}
