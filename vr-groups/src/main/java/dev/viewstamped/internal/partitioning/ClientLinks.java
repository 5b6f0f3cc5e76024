package dev.viewstamped.internal.partitioning;

import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.group.LinkSettings;
import dev.viewstamped.internal.group.RefusingClient;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.protocol.client.ClientOptions;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.runtime.CallAllowance;
import dev.viewstamped.internal.runtime.ClientRuntime;
import dev.viewstamped.internal.shard.model.ShardEntry;
import dev.viewstamped.internal.shard.routing.ShardLink;
import dev.viewstamped.internal.shard.routing.ShardLinks;
import dev.viewstamped.internal.status.NodeReport;
import dev.viewstamped.internal.thread.GroupThreads;
import dev.viewstamped.internal.transport.MemberAddresses;
import dev.viewstamped.internal.transport.TransportSettings;
import org.jspecify.annotations.Nullable;

/**
 * {@link ShardLinks} that connect to each other group as a client application does. The
 * link to group 0 uses the configured addresses. Any other is opened on first use, with
 * the addresses in the directory.
 */
final class ClientLinks implements ShardLinks {

	/**
	 * How many times per view change timeout a link asks another group who its primary
	 * is. After three unanswered requests, that group is assumed to have no primary.
	 */
	private static final int LOCATIONS_PER_VIEW_CHANGE_TIMEOUT = 5;

	private final GroupSettings settings;

	private final CallAllowance allowance;

	private final Time time;

	private final GroupThreads threads;

	private final ShardLink local;

	/** The client of group 0, unless that is the local group. */
	private final @Nullable Remote first;

	/** The clients of the other groups. Changed only under the lock. */
	private final Map<Target, Remote> further = new ConcurrentHashMap<>();

	/** The groups of the latest call to {@link #retain}. */
	private List<ShardEntry> listed = List.of();

	private boolean closed;

	/**
	 * Create the links, without connecting.
	 * @param local the link to the group of this process
	 */
	@SuppressWarnings("UnnecessaryMethodReference") // Restores the default methods
	ClientLinks(GroupSettings settings, ShardLink local, CallAllowance allowance, Time time, GroupThreads threads) {
		this.settings = settings;
		this.allowance = allowance;
		this.time = time;
		this.threads = threads;
		this.local = local;
		MemberAddresses seeds = settings.links().first();
		// Members that are found later get the scheme and path of the seed addresses
		this.first = (seeds != null) ? new Remote(0, seeds::peers) : null;
	}

	void start() {
		if (this.first != null) {
			this.first.runtime.start();
		}
	}

	@Override
	public ShardLink local() {
		return this.local;
	}

	@Override
	public ShardLink first() {
		return (this.first != null) ? this.first : this.local;
	}

	@Override
	public ShardLink to(ShardEntry group) {
		if (group.number() == 0) {
			return first();
		}
		if (group.number() == this.settings.links().number()) {
			return this.local;
		}
		Remote remote = this.further.get(Target.of(group));
		return (remote != null) ? remote : open(group);
	}

	@Nullable NodeReport reportOf(ShardEntry group) {
		Remote remote = remoteOf(group);
		return (remote != null) ? remote.runtime.report() : null;
	}

	private @Nullable Remote remoteOf(ShardEntry group) {
		return (group.number() == 0) ? this.first : this.further.get(Target.of(group));
	}

	private synchronized ShardLink open(ShardEntry group) {
		if (this.closed) {
			return unavailable("This instance has stopped");
		}
		if (group.addresses().isEmpty()) {
			return unavailable("Group " + group.number() + " has not registered its members yet");
		}
		return this.further.computeIfAbsent(Target.of(group), (target) -> {
			List<URI> seeds = group.addresses().stream().map(URI::create).toList();
			Remote remote = new Remote(group.number(), () -> seeds);
			// Also use the latest known addresses, since the caller's may be outdated
			this.listed.stream().filter((entry) -> Target.of(entry).equals(target)).forEach(remote::connectTo);
			remote.runtime.start();
			return remote;
		});
	}

	private static ShardLink unavailable(String reason) {
		VrClient client = new RefusingClient(
				() -> new ReplicaUnavailableException(reason + "; the call was not executed"));
		return new Closed(client);
	}

	/**
	 * {@inheritDoc} Also gives each remaining link the current member addresses of its
	 * group, because a link cannot find a group whose known members have all been
	 * replaced.
	 */
	@Override
	public synchronized void retain(List<ShardEntry> groups) {
		this.listed = groups;
		List<Target> targets = groups.stream().map(Target::of).toList();
		this.further.forEach((target, remote) -> {
			if (!targets.contains(target)) {
				this.further.remove(target);
				remote.runtime.requestStop();
			}
		});
		for (ShardEntry group : groups) {
			Remote remote = remoteOf(group);
			if (remote != null) {
				remote.connectTo(group);
			}
		}
	}

	/**
	 * Fail the pending calls and close all connections.
	 * @param timeout how long to wait for each link, all of which close at the same time
	 */
	void close(Duration timeout) {
		synchronized (this) {
			this.closed = true;
		}
		List<Remote> open = Stream.concat(Stream.ofNullable(this.first), this.further.values().stream()).toList();
		open.forEach((remote) -> remote.runtime.requestStop());
		open.forEach((remote) -> remote.runtime.stop(timeout));
	}

	/**
	 * A link that refuses all requests.
	 */
	private record Closed(VrClient calls) implements ShardLink {

		@Override
		public VrClient settlements() {
			return this.calls;
		}

		@Override
		public boolean hasPrimary() {
			return false;
		}

		@Override
		public boolean isClosed() {
			return true;
		}

	}

	/**
	 * The link to the group of this process.
	 */
	record Local(VrClient calls, VrClient settlements, BooleanSupplier primary) implements ShardLink {

		@Override
		public boolean hasPrimary() {
			return this.primary.getAsBoolean();
		}

	}

	/**
	 * Identifies a group by both number and ID, because a new group can reuse the number
	 * of a group that was removed or restored from a backup.
	 */
	private record Target(int number, @Nullable UUID id) {

		static Target of(ShardEntry group) {
			return new Target(group.number(), group.id());
		}

	}

	/**
	 * The client of another group.
	 */
	private final class Remote implements ShardLink {

		private final ClientRuntime runtime;

		Remote(int number, MemberAddresses seeds) {
			GroupSettings own = ClientLinks.this.settings;
			long timeoutNanos = own.viewChangeTimeout().toNanos();
			ClientOptions options = own.client().withLocateInterval(timeoutNanos / LOCATIONS_PER_VIEW_CHANGE_TIMEOUT);
			TransportSettings transport = own.transport()
				.forClientOf(LinkSettings.nameOf(own.links().name(), number), seeds.peers().size());
			this.runtime = new ClientRuntime(options, transport, seeds, ClientLinks.this.allowance,
					PayloadMapper::nameOf, timeoutNanos, ClientLinks.this.time, new SecureRandom(),
					ClientLinks.this.threads);
		}

		void connectTo(ShardEntry group) {
			if (!group.addresses().isEmpty()) {
				this.runtime
					.connectTo(group.addresses().stream().map(URI::create).map(MemberAddresses::hostAndPort).toList());
			}
		}

		@Override
		public VrClient calls() {
			return this.runtime.client();
		}

		@Override
		public VrClient settlements() {
			return this.runtime.secondClient();
		}

		@Override
		public boolean hasPrimary() {
			return this.runtime.hasPrimary();
		}

		@Override
		public boolean isClosed() {
			return !this.runtime.isRunning();
		}

	}

}
