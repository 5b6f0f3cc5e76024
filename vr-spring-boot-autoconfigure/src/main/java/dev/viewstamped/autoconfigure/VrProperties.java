package dev.viewstamped.autoconfigure;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties for Viewstamped Replication.
 *
 * @param enabled Whether this application takes part in a replica group.
 * @param mode Whether this application runs one of several replicas or the only one, is
 * only a client of the group, or is a witness (experimental), which is a member that runs
 * none of the application.
 * @param development Whether the application is in development, where a replica needs no
 * peers, no storage and no permission to form a group. If unset, that holds for a test
 * and, except on a cloud platform, for a run from the output folder of a build tool or an
 * IDE. It always holds for a training run.
 * @param group Name of the replica group. Peers from another group are refused. Defaults
 * to the application name.
 * @param members Comma-separated list of the members of the initial configuration, in
 * member ID order, each as host:port or ws[s]://host:port[/path]. Empty by default.
 * @param address Address, as host:port, at which peers connect to this application. If
 * unset, it is detected from the member list, the discovered addresses, or the host name
 * and port, and an entry in the member list is expected to have the port that the replica
 * listens on. Set it if the port is forwarded.
 * @param memberId ID of this replica in the initial configuration, which is its
 * zero-based position in the member list. If unset, it is derived from the address or, on
 * Kubernetes, from the pod ordinal, and a pod that is not in the list joins the group.
 * @param join Comma-separated list of members of a running group, each as host:port, from
 * which this new replica fetches its state. Use instead of the member list. Empty by
 * default.
 * @param bootstrap Whether members always or never form a new group when all of them
 * start without state. If unset, a deployed application needs vr.bootstrap-date to form a
 * durable group or to restore one. Embedded replicas do not.
 * @param bootstrapDate Date, such as 2027-01-08, on which a new or restored group may
 * form, in any time zone. On that day, instances that run without this library do not
 * prevent it. Has no effect on any other day.
 * @param onStateLoss Whether a replica waits for the operator when the majority has lost
 * its state, or continues with its own state and log as a new group once all other
 * replicas have consented. With 'continue-with-proof', pods that the Kubernetes API no
 * longer lists need not consent. Continuing can lose acknowledged commands. If unset, it
 * is 'wait', except with discovery in memory mode unless vr.bootstrap is 'never'. There,
 * a replica continues if its log is provably complete, or if the application has only
 * logins, locks, rate limits, and local or reloadable caches. With discovery, it must be
 * 'wait' in durable mode and if vr.bootstrap is 'never'.
 * @param discovery Settings for a group that finds its instances and manages its own
 * members.
 * @param groups Experimental. Settings for an application that spreads its state over
 * several groups.
 * @param witness Experimental. Settings for a witness.
 * @param restore Settings for restoring a backup.
 * @param backup Settings for scheduled backups.
 * @param embedded Settings for replicas that run together in one JVM.
 * @param storage Storage settings for the replica's persistent state.
 * @param timing Intervals and timeouts.
 * @param pipeline Limits on the primary's in-flight requests.
 * @param client Client settings.
 * @param checkpoint Checkpoint settings.
 * @param log Log size limits.
 * @param limits Limits on commands and on the size of the replicated state.
 * @param handlers Threading settings for command and query handlers.
 * @param reads Settings for serving queries.
 * @param transport Settings for connections between members.
 * @param drain Settings for draining the replica on shutdown.
 * @param upgrade Settings that control when the group enables features that only newer
 * releases support.
 * @param application Settings that identify the release of the application.
 * @param locks Distributed lock settings.
 * @param idempotency Settings for commands that have an idempotency key.
 */
@ConfigurationProperties("vr")
public record VrProperties(@DefaultValue("true") boolean enabled, @DefaultValue("replica") Mode mode,
		@Nullable Boolean development, @Nullable String group, @DefaultValue List<String> members,
		@Nullable String address, @Nullable Integer memberId, @DefaultValue List<String> join,
		@Nullable Bootstrap bootstrap, @Nullable String bootstrapDate, @Nullable OnStateLoss onStateLoss,
		@DefaultValue Discovery discovery, @DefaultValue Groups groups, @DefaultValue Witness witness,
		@DefaultValue Restore restore, @DefaultValue Backup backup, @DefaultValue Embedded embedded,
		@DefaultValue Storage storage, @DefaultValue Timing timing, @DefaultValue Pipeline pipeline,
		@DefaultValue Client client, @DefaultValue Checkpoint checkpoint, @DefaultValue Log log,
		@DefaultValue Limits limits, @DefaultValue Handlers handlers, @DefaultValue Reads reads,
		@DefaultValue Transport transport, @DefaultValue Drain drain, @DefaultValue Upgrade upgrade,
		@DefaultValue Application application, @DefaultValue Locks locks, @DefaultValue Idempotency idempotency) {

	/**
	 * What a replica does when the majority of its group has lost its state.
	 */
	public enum OnStateLoss {

		/** Serve only stale reads until an operator acts. */
		WAIT,

		/** Continue as a new group, once all other replicas have consented. */
		CONTINUE,

		/**
		 * Like 'continue', but a replica need not consent if the Kubernetes API proves
		 * that its pod is gone. Requires discovery and 'vr.kubernetes.bootstrap-marker'.
		 */
		CONTINUE_WITH_PROOF

	}

	/**
	 * How an application participates in the group.
	 */
	public enum Mode {

		/** Run a replica in this application. */
		REPLICA,

		/** Run the only replica. A deployed application without peers must say so. */
		SINGLE,

		/** Connect to the group as a client, without running a replica. */
		CLIENT,

		/**
		 * <b>Experimental.</b> Run a member that counts for quorums, but calls no
		 * handlers or listeners and never becomes the primary.
		 */
		WITNESS

	}

	/**
	 * Settings for a group that finds its instances and manages its own members.
	 *
	 * @param dns DNS name, as name or name:port, that resolves to all instances, ready or
	 * not. The port defaults to this application's own. Use instead of the member list.
	 * @param voters Number of instances that vote: 3, 5 or 7, or 1 in durable mode. The
	 * others are standbys.
	 * @param minInstances Number of instances that must take part in forming the first
	 * group. Defaults to the number of instances that vote.
	 * @param replaceAfter Time for which a member must be silent before a standby
	 * replaces it.
	 * @param location Failure domains of this instance, from the widest to the narrowest,
	 * such as 'zone/node'. Votes are spread over them. A part may be empty.
	 */
	public record Discovery(@Nullable String dns, @DefaultValue("3") int voters, @Nullable Integer minInstances,
			@DefaultValue("10s") Duration replaceAfter, @Nullable String location) {
	}

	/**
	 * <b>Experimental.</b> Settings for an application that spreads its state over
	 * several groups.
	 *
	 * @param number Experimental. Number of the group that this replica belongs to, from
	 * 0 to 15. Each further group takes the next number, and appends it to the name of
	 * the group.
	 * @param first Experimental. Comma-separated list of some members of group 0, each as
	 * host:port or ws[s]://host:port[/path]. Required in all other groups, and must not
	 * be set in group 0.
	 */
	public record Groups(@DefaultValue("0") int number, @DefaultValue List<String> first) {
	}

	/**
	 * <b>Experimental.</b> Settings for a witness.
	 *
	 * @param keep Experimental. Whether a witness keeps the state and the log, or only
	 * the recent log entries. Applies only with 'vr.mode=witness'.
	 */
	public record Witness(@DefaultValue("state") Keep keep) {

		/**
		 * <b>Experimental.</b> What a witness keeps.
		 */
		public enum Keep {

			/** Keep the log and the encoded state, as a backup does. */
			STATE,

			/**
			 * Keep only the entries that a full member lacks, in at most three eighths of
			 * the heap.
			 */
			LOG

		}

	}

	/**
	 * Action to take when all members start without state.
	 */
	public enum Bootstrap {

		/** Bootstrap a new group, which is empty unless a backup is restored. */
		AUTO,

		/** Fails the start. Set 'vr.bootstrap-date' instead. */
		FIRST_ROLLOUT,

		/** Never bootstrap a group, and wait for an operator instead. */
		NEVER

	}

	/**
	 * Settings for restoring a backup.
	 *
	 * @param from Backup file, or storage directory of a stopped replica, that a new
	 * group starts from. It is only read. Set it on every initial member. Ignored if any
	 * member has state. A deployed application also needs 'vr.bootstrap-date'. By
	 * default, a new group starts empty.
	 * @param resetTime Whether the restored group starts at the time of the clocks even
	 * if the backup's time is later. Set it on every initial member or on none.
	 * @param salvage Whether to restore the readable part of a storage directory that is
	 * damaged. Acknowledged commands may then be missing.
	 */
	public record Restore(@Nullable Path from, @DefaultValue("false") boolean resetTime,
			@DefaultValue("false") boolean salvage) {
	}

	/**
	 * Settings for scheduled backups.
	 *
	 * @param directory Directory to which this replica writes backups. Replicas may share
	 * it, and then write one backup between them. Unset by default, which disables
	 * scheduled backups.
	 * @param interval Age of the newest backup in the directory at which the next one is
	 * taken.
	 * @param retain Number of backups to keep. Backups of an earlier group with the same
	 * name do not count and are never deleted.
	 */
	public record Backup(@Nullable String directory, @DefaultValue("1h") Duration interval,
			@DefaultValue("24") int retain) {
	}

	/**
	 * Settings for running several replicas in one JVM.
	 *
	 * @param replicas Number of replicas to run in this JVM for each group. Ignored if
	 * 'vr.members' or 'vr.join' is set.
	 * @param groups Experimental. Number of groups to run in this JVM, from 1 to 16. More
	 * than one requires partitioned maps. Ignored if 'vr.members' or 'vr.join' is set.
	 */
	public record Embedded(@DefaultValue("0") int replicas, @DefaultValue("1") int groups) {

	}

	/**
	 * Settings for storing the replica's persistent state.
	 *
	 * @param mode Whether to hold the state in memory only, or to also write it to disk
	 * so that it survives an outage of all members. If unset, it is 'durable' if a
	 * directory is set, and otherwise 'memory'.
	 * @param directory Directory for the journal and checkpoints. Setting it selects
	 * durable mode, unless the mode is set. If unset, durable mode uses './vr-data'. Must
	 * not be shared with another replica. Embedded replicas each use their own
	 * subdirectory.
	 * @param eraseWithin Time within which removed and overwritten data disappears from
	 * the journal and checkpoints of a running replica. Each replica writes at least four
	 * checkpoints in that time. Use the same value on all members.
	 */
	public record Storage(@Nullable StorageMode mode, @Nullable Path directory,
			@DefaultValue("1d") Duration eraseWithin) {

	}

	/**
	 * Where replicas store their persistent state.
	 */
	public enum StorageMode {

		/**
		 * Hold the state in memory only, and rely on a quorum of members to preserve it.
		 */
		MEMORY,

		/**
		 * Keep the state in memory and also write it to disk, so that it survives an
		 * outage of all members.
		 */
		DURABLE

	}

	/**
	 * Protocol intervals and timeouts.
	 *
	 * @param heartbeatInterval Interval between heartbeats, up to 2.5 times as long in a
	 * healthy group. Must be shorter than the view change timeout.
	 * @param viewChangeTimeout Time without a message from the primary after which a
	 * backup suspects that the primary has failed.
	 * @param requestTimeout Maximum time that a call waits for a response. The outcome of
	 * a call that times out is unknown.
	 */
	public record Timing(@DefaultValue("100ms") Duration heartbeatInterval,
			@DefaultValue("1s") Duration viewChangeTimeout, @DefaultValue("5s") Duration requestTimeout) {

	}

	/**
	 * Limits on the requests that the primary has in flight.
	 *
	 * @param maxRequests Maximum number of uncommitted requests. At this limit, further
	 * requests wait in a queue of the same size. Also limits the pending queries of an
	 * instance, where stale reads may use twice this number.
	 * @param maxBatch Maximum number of requests to batch into one Prepare message.
	 */
	public record Pipeline(@DefaultValue("8192") int maxRequests, @DefaultValue("512") int maxBatch) {

	}

	/**
	 * Settings for clients of the group.
	 *
	 * @param secret Shared secret for applications that only send commands and queries.
	 * It does not grant member or operator access. Defaults to 'vr.transport.secret',
	 * which allows a client to act as a member. Must have at least 16 characters.
	 * @param acceptedSecret Further secret that a replica accepts from clients, but does
	 * not use itself. Set it while 'vr.client.secret' is rotated. Unset by default.
	 * @param window Maximum number of in-flight requests per client session. The value
	 * configured on the current primary applies.
	 * @param maxSessions Maximum number of client sessions in the client table. The value
	 * configured on the current primary applies.
	 */
	public record Client(@Nullable String secret, @Nullable String acceptedSecret, @DefaultValue("1024") int window,
			@DefaultValue("1024") int maxSessions) {

		@Override
		public String toString() {
			return "Client[secret=" + hidden(this.secret) + ", acceptedSecret=" + hidden(this.acceptedSecret)
					+ ", window=" + this.window + ", maxSessions=" + this.maxSessions + "]";
		}

	}

	/**
	 * Checkpoint settings.
	 *
	 * @param interval Number of operations after which the log is truncated and a
	 * checkpoint is due. Must be the same on all members. A state above 1MB gets a
	 * checkpoint only when one is needed.
	 */
	public record Checkpoint(@DefaultValue("1000") int interval) {

	}

	/**
	 * Log retention limits.
	 *
	 * @param maxEntries Maximum number of log entries to retain for lagging members,
	 * beyond those of the last two checkpoint intervals. Up to ten times as many are
	 * retained during a state transfer.
	 * @param maxSize Maximum total size of the log entries to retain for lagging members,
	 * beyond those of the last two checkpoint intervals. The value is capped at 1/32 of
	 * the heap, or at 8MB if the heap is small. More may be retained during a state
	 * transfer.
	 */
	public record Log(@DefaultValue("100000") int maxEntries, @DefaultValue("32MB") DataSize maxSize) {

	}

	/**
	 * Limits on commands and on the size of the replicated state.
	 *
	 * @param commandSize Maximum size of a command.
	 * @param commandTime Maximum time that a command may run before it is aborted. A
	 * running command blocks all other commands.
	 * @param stateSize Quota for the replicated state. Above this size, commands that
	 * grow the state are rejected. Defaults to two fifths of the maximum heap size,
	 * divided among embedded replicas. The group enforces the smallest quota among its
	 * members.
	 * @param stateShares Shares of the state quota that built-in features may use.
	 * @param parked Maximum number of parked events for each listener. Beyond it, a
	 * failed event is retried while later events wait.
	 */
	public record Limits(@DefaultValue("1MB") DataSize commandSize, @DefaultValue("2s") Duration commandTime,
			@Nullable DataSize stateSize, @DefaultValue StateShares stateShares, @DefaultValue("1000") int parked) {

		/**
		 * Shares of the state quota that built-in features may use.
		 *
		 * @param sessions Maximum percentage of the state quota that HTTP sessions may
		 * use.
		 * @param outbox Maximum percentage of the state quota that undelivered events may
		 * use.
		 * @param timers Maximum percentage of the state quota that timers may use.
		 * @param caches Maximum percentage of the state quota that shared caches may use.
		 */
		public record StateShares(@DefaultValue("75") int sessions, @DefaultValue("10") int outbox,
				@DefaultValue("15") int timers, @DefaultValue("20") int caches) {
		}

	}

	/**
	 * Threading settings for command and query handlers.
	 *
	 * @param inline Whether command handlers that have been fast so far may run on the
	 * replica's event loop. When disabled, they always run on pooled threads, where a
	 * slow handler cannot delay heartbeats, at the cost of throughput.
	 */
	public record Handlers(@DefaultValue("true") boolean inline) {

	}

	/**
	 * Settings for serving queries.
	 *
	 * @param lease Whether the primary may serve reads under a lease, without contacting
	 * a quorum. Requires the clocks of all members to run at nearly the same rate. When
	 * disabled, lease reads are served as linearizable reads. Must be the same on all
	 * members.
	 */
	public record Reads(@DefaultValue("false") boolean lease) {

	}

	/**
	 * Settings for draining the replica on shutdown.
	 *
	 * @param timeout Maximum time to delay shutdown until the group can continue without
	 * this replica, meaning that another member is the primary and the other members have
	 * a quorum in normal status. Set to 0 to stop immediately. Embedded replicas use 0,
	 * unless it is set on the builder of an EmbeddedVrCluster.
	 */
	public record Drain(@DefaultValue("20s") Duration timeout) {

	}

	/**
	 * Settings for connections between members.
	 *
	 * @param port Port on which the replica itself accepts the connections of its group,
	 * or 0 for a random one. Unset, a servlet application shares its own port, and any
	 * other uses 7640 if it has peers.
	 * @param path Path of the replica's endpoints. On the application's port, it is
	 * relative to the context path.
	 * @param secret Shared secret with which both ends of a connection between members
	 * authenticate each other. Required if the replica has peers or clients, unless the
	 * network is trusted. Must have at least 16 characters.
	 * @param acceptedSecret Further secret that a replica accepts from members, but does
	 * not use itself. Set it while 'vr.transport.secret' is rotated. Unset by default.
	 * @param trustedNetwork Whether only members and clients can reach this application,
	 * so that connections need no secret. Anyone who can reach it can then read and
	 * modify all data, and impersonate members.
	 * @param sslBundle Name of the SSL bundle used to encrypt outbound connections. On a
	 * replica, defaults to 'server.ssl.bundle', unless 'server.ssl.enabled' is false. If
	 * it has a key, it also secures 'vr.transport.port'.
	 * @param customizeTomcat Whether the library may change the application's embedded
	 * Tomcat: replace its default protocol handler, fit its limits to the heap, close its
	 * port early during a graceful shutdown, and take over the sockets of the group's own
	 * connections.
	 */
	public record Transport(@Nullable Integer port, @DefaultValue("/vr") String path, @Nullable String secret,
			@Nullable String acceptedSecret, @DefaultValue("false") boolean trustedNetwork, @Nullable String sslBundle,
			@DefaultValue("true") boolean customizeTomcat) {

		@Override
		public String toString() {
			return "Transport[port=" + this.port + ", path=" + this.path + ", secret=" + hidden(this.secret)
					+ ", acceptedSecret=" + hidden(this.acceptedSecret) + ", trustedNetwork=" + this.trustedNetwork
					+ ", sslBundle=" + this.sslBundle + ", customizeTomcat=" + this.customizeTomcat + "]";
		}

	}

	/**
	 * Settings for rolling upgrades.
	 *
	 * @param soak Time for which all members must run a newer release before the group
	 * enables the formats and behavior that only that release supports. Until then, any
	 * member can be rolled back to the previous release. Set to '0s' to upgrade
	 * immediately, or to 'never' to let an operator trigger the upgrade.
	 */
	public record Upgrade(@DefaultValue("10m") String soak) {

	}

	/**
	 * Release and level of this application.
	 *
	 * @param release Release of this application, such as 1.4.2. Leadership is
	 * transferred to a member that runs the newest release. Defaults to the version in
	 * the build information or the manifest.
	 * @param level Behavior level that this release of the application supports. The
	 * group enables a level only once all members support it. Needed if command handlers
	 * check the level, and for migrations.
	 */
	public record Application(@Nullable String release, @DefaultValue("0") int level) {

	}

	/**
	 * Settings for distributed locks.
	 *
	 * @param lease Time for which the group retains the locks of an instance after losing
	 * contact with it.
	 */
	public record Locks(@DefaultValue("10s") Duration lease) {

	}

	private static String hidden(@Nullable String secret) {
		return (secret != null) ? "******" : "unset";
	}

	/**
	 * Settings for commands that have an idempotency key.
	 *
	 * @param retention How long the result of a successful call is remembered.
	 * @param maxSize Size of the remembered calls at which new keys are refused as busy.
	 * Defaults to a quarter of the state quota.
	 * @param scopeHeaders Names of the call headers, such as a tenant, whose values
	 * separate the keys of different callers. Empty by default.
	 */
	public record Idempotency(@DefaultValue("24h") Duration retention, @Nullable DataSize maxSize,
			@DefaultValue List<String> scopeHeaders) {
	}

}
