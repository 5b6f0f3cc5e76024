package dev.viewstamped.internal.node;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

import dev.viewstamped.internal.diagnostics.ConflictText;
import dev.viewstamped.internal.protocol.discovery.Findings;
import dev.viewstamped.internal.protocol.discovery.GroupSummary;
import dev.viewstamped.internal.protocol.discovery.Round;
import dev.viewstamped.internal.protocol.discovery.StoredReplica;
import dev.viewstamped.internal.protocol.handshake.Handshake;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Lifecycle;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.WholeLog;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.StartOptions;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.protocol.replica.port.StoredState;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.storage.StorageException;
import dev.viewstamped.internal.storage.StorageIdentity;
import org.jspecify.annotations.Nullable;

/**
 * What makes a process a particular member. It is chosen once, from the settings:
 * <ul>
 * <li>{@link Listed}: its address, with {@code vr.members} or {@code vr.join}</li>
 * <li>{@link Discovered}: its address, with discovery in memory mode</li>
 * <li>{@link Directory}: its storage directory, with discovery in durable mode</li>
 * </ul>
 * A {@link Node} asks its source wherever the three differ. {@link Handshake} decides
 * whether other replicas accept the process as that member. Not in the paper, where a
 * replica is its IP address.
 */
public abstract sealed class IdentitySource {

	final NodeStorage storage;

	private final int configuredId;

	private final boolean mayJoin;

	private IdentitySource(NodeStorage storage, int configuredId, boolean mayJoin) {
		this.storage = storage;
		this.configuredId = configuredId;
		this.mayJoin = mayJoin;
	}

	/**
	 * Choose the source of a process, and open the storage with which it starts.
	 * @param memberId the position in the configured members, or {@link Node#NO_MEMBER}
	 * @param mayJoin whether the process asks a group that does not list it for admission
	 * @param discovery finds the group, or {@code null} if its addresses are configured
	 * @throws StorageException if the directory must not run under these settings
	 */
	public static IdentitySource of(ReplicaOptions options, int memberId, boolean mayJoin,
			@Nullable NodeDiscovery discovery, NodeStorage storage) {
		if (discovery == null) {
			return new Listed(options, memberId, mayJoin, storage);
		}
		return storage.isDurable() ? new Directory(discovery, storage) : new Discovered(discovery, storage);
	}

	public NodeStorage storage() {
		return this.storage;
	}

	/**
	 * Check the stored state, before the process connects to any other.
	 * @throws StorageException if the directory must not run under these settings
	 */
	public void checkStoredState() {
	}

	/** Return the member ID that the settings suggest, or {@link Node#NO_MEMBER}. */
	final int configuredId() {
		return this.configuredId;
	}

	/** Return whether the process asks a group that does not list it for admission. */
	final boolean mayJoin() {
		return this.mayJoin;
	}

	/** Return whether a process without state may become the member at its address. */
	boolean addressConfersId() {
		return true;
	}

	abstract NodeState firstState(Incarnations incarnations);

	/** Return the state in which a process without a member ID looks for its group. */
	abstract NodeState locate(Incarnations incarnations, UUID processId);

	/** Return whether the process may replace its state with that of a group. */
	boolean accepts(GroupLocation location) {
		return true;
	}

	/** Open the storage of an incarnation whose ID a group has assigned. */
	abstract void openStorage(GroupLocation location, int memberId);

	/**
	 * Release the storage of an incarnation that has ended.
	 * @param ended its replica, or {@code null} if that was never started
	 */
	abstract void releaseStorage(@Nullable Replica ended, IncarnationEnd transition);

	/** Return the addresses at which a repair looks for a group with a quorum. */
	abstract List<String> repairTargets(ReplicaReport report);

	/** Return the state that follows a repair, which has given up the old state. */
	abstract NodeState afterRepair(Incarnations incarnations);

	/** Begin the shutdown, and return the stage to announce to the other replicas. */
	abstract Lifecycle beginShutdown(long nowNanos);

	/**
	 * Return the state of discovery.
	 * @throws IllegalStateException if the addresses are configured
	 */
	abstract NodeDiscovery discovery();

	abstract Findings findings();

	/**
	 * Yield to another replica or group before a replica has been started.
	 * @return the next state, or nothing if the process has no stored state to protect
	 */
	Optional<NodeState> yieldBeforeStart(Condition.Yielded cause) {
		return Optional.empty();
	}

	/** Called after each round of discovery at a process with a replica. */
	void onRound(Round round, Replica replica) {
	}

	/** Called while the replica is in normal status. */
	void onNormal() {
	}

	/** Called before an incarnation ends, while it is still intact. */
	void onLeaving(Replica replica, IncarnationEnd transition, long nowNanos) {
	}

	/**
	 * The group knows each member by its address. The position in {@code vr.members} is
	 * only a first guess at the ID, which the directory or the running group corrects.
	 */
	static final class Listed extends IdentitySource {

		private final StartOptions configured;

		/** The stored members, if they list this process under another ID. */
		private final @Nullable Configuration renumbered;

		private Listed(ReplicaOptions options, int position, boolean mayJoin, NodeStorage storage) {
			super(storage, position, mayJoin);
			this.configured = options.start();
			storage.refuseIfFenced();
			this.renumbered = findRenumbered();
			storage.openFirst(usesPosition() ? position : storage.formerMember());
		}

		private boolean usesPosition() {
			return configuredId() != Node.NO_MEMBER && this.renumbered == null;
		}

		private @Nullable Configuration findRenumbered() {
			StorageIdentity owner = (configuredId() != Node.NO_MEMBER) ? this.storage.formerOwner() : null;
			if (owner == null || owner.memberId() == configuredId()) {
				return null;
			}
			Configuration stored = this.storage.peekState().map(PersistentState::configuration).orElse(null);
			if (stored != null && isSingleInstance()) {
				requireOnlyVoter(owner.memberId(), stored);
			}
			if (stored == null || !stored.contains(owner.memberId())) {
				return null;
			}
			boolean alone = stored.size() == 1 && isSingleInstance();
			return (alone || stored.members().contains(new Member(owner.memberId(), ownAddress()))) ? stored : null;
		}

		private boolean isSingleInstance() {
			return configuredId() != Node.NO_MEMBER && this.configured.configuration().size() == 1;
		}

		@Override
		public void checkStoredState() {
			if (!isSingleInstance() || !this.storage.isDurable() || !this.storage.isUsed()) {
				return;
			}
			StoredState stored = this.storage.current().readAhead();
			// A copy of a running replica's directory is often damaged, and may not name
			// its owner
			Optional<PersistentState> state = (stored != null) ? Optional.of(stored.persistentState())
					: this.storage.peekState().filter((it) -> it.configuration().size() > 1);
			state.ifPresent((it) -> requireOnlyVoter(this.storage.formerMember(), it.configuration()));
		}

		/**
		 * Refuse to run a part of a larger group alone, because it would call the stored
		 * addresses. Only a StatefulSet's pod at its own address may keep its first list.
		 */
		private void requireOnlyVoter(int owner, Configuration stored) {
			boolean keepsFirstList = mayJoin() && stored.members().contains(new Member(owner, ownAddress()));
			if (!keepsFirstList && (stored.size() > 1 || !stored.contains(owner))) {
				throw new StorageException(ConflictText.notSingle(this.storage.directory().location(), stored),
						ConflictText.copyOrOriginal(owner, stored), null);
			}
		}

		private String ownAddress() {
			return Objects.requireNonNull(this.configured.configuration().member(configuredId())).address();
		}

		@Override
		NodeState firstState(Incarnations incarnations) {
			StoredState stored = this.storage.readFirst();
			Configuration members = (stored != null) ? stored.persistentState().configuration() : null;
			if (stored == null && this.renumbered != null) {
				// Like any member without state, this one starts in the first epoch
				members = new Configuration(0, this.renumbered.members());
			}
			if (usesPosition() && (members == null || !isReordered(members))) {
				return new NodeState.Running(incarnations.startConfigured());
			}
			if (members != null && members.contains(this.storage.formerMember())) {
				return new NodeState.Running(incarnations.startStored(members));
			}
			this.storage.close();
			return locate(incarnations, this.configured.processId());
		}

		/**
		 * Return whether the configured list has the stored members, and the others at
		 * other positions.
		 */
		private boolean isReordered(Configuration stored) {
			Configuration listed = this.configured.configuration();
			return !stored.members().equals(listed.members()) && stored.addresses().equals(listed.addresses())
					&& Objects.equals(stored.member(configuredId()), listed.member(configuredId()));
		}

		@Override
		NodeState locate(Incarnations incarnations, UUID processId) {
			return new NodeState.Joining(incarnations.join(List.of(), processId, false));
		}

		@Override
		void openStorage(GroupLocation location, int memberId) {
			this.storage.openIn(location, memberId);
		}

		@Override
		void releaseStorage(@Nullable Replica ended, IncarnationEnd transition) {
			if (transition == IncarnationEnd.REPAIRED || transition == IncarnationEnd.REMOVED) {
				// Whether the state is replaced or set aside depends on the next group
				this.storage.close();
			}
			else if (transition.givesUpState()) {
				this.storage.discard();
			}
		}

		@Override
		List<String> repairTargets(ReplicaReport report) {
			return List.copyOf(report.configuration().addresses());
		}

		@Override
		NodeState afterRepair(Incarnations incarnations) {
			return new NodeState.Running(incarnations.startRepaired());
		}

		@Override
		Lifecycle beginShutdown(long nowNanos) {
			return Lifecycle.STOPPING_LAST;
		}

		@Override
		NodeDiscovery discovery() {
			throw new IllegalStateException("The node does not use discovery");
		}

		@Override
		Findings findings() {
			return Findings.NONE;
		}

	}

	/**
	 * The process starts without an ID. The group gives it that of the member at its
	 * address, or else a new one.
	 */
	static sealed class Discovered extends IdentitySource {

		final NodeDiscovery discovery;

		private Discovered(NodeDiscovery discovery, NodeStorage storage) {
			super(storage, Node.NO_MEMBER, true);
			this.discovery = discovery;
		}

		@Override
		NodeState firstState(Incarnations incarnations) {
			return new NodeState.Discovering(Condition.Discovering.STARTED);
		}

		@Override
		NodeState locate(Incarnations incarnations, UUID processId) {
			return new NodeState.Discovering(Condition.Discovering.STARTED);
		}

		@Override
		void openStorage(GroupLocation location, int memberId) {
		}

		@Override
		void releaseStorage(@Nullable Replica ended, IncarnationEnd transition) {
		}

		@Override
		List<String> repairTargets(ReplicaReport report) {
			return this.discovery.targets();
		}

		/** Discover the group again, because the old one may have yielded to another. */
		@Override
		NodeState afterRepair(Incarnations incarnations) {
			incarnations.dropIdentity();
			return locate(incarnations, incarnations.newProcessId());
		}

		@Override
		Lifecycle beginShutdown(long nowNanos) {
			this.discovery.beginShutdown(nowNanos);
			return Lifecycle.STOPPING;
		}

		@Override
		NodeDiscovery discovery() {
			return this.discovery;
		}

		@Override
		Findings findings() {
			return this.discovery.memory().findings();
		}

		@Override
		void onNormal() {
			this.discovery.dropCopy();
		}

		@Override
		void onLeaving(Replica replica, IncarnationEnd transition, long nowNanos) {
			this.discovery.outlive(replica, transition, nowNanos);
		}

	}

	/**
	 * The ID is in the directory, and moves with it to any address. A process without an
	 * intact directory always gets a new ID. A directory that yields is fenced.
	 */
	static final class Directory extends Discovered {

		private Directory(NodeDiscovery discovery, NodeStorage storage) {
			super(discovery, storage);
			storage.openFirst(storage.formerMember());
		}

		@Override
		boolean addressConfersId() {
			return false;
		}

		@Override
		NodeState firstState(Incarnations incarnations) {
			StoredState stored = this.storage.readFirst();
			WholeLog log = (stored != null) ? WholeLog.of(stored).orElse(null) : null;
			if (this.storage.isUsed()) {
				this.discovery.recordUsedDirectory((stored != null) ? stored.persistentState().groupId()
						: this.storage.peekState().map(PersistentState::groupId).orElse(null));
			}
			if (stored != null && log != null) {
				this.discovery.setStored(StoredReplica.of(this.storage.formerMember(), stored, log.lastMembership()));
			}
			String reason = this.storage.fenceFile().read();
			if (reason != null) {
				return fenced(reason);
			}
			if (log != null) {
				return new NodeState.Resuming(Condition.Discovering.STARTED);
			}
			this.storage.close();
			return super.firstState(incarnations);
		}

		@Override
		boolean accepts(GroupLocation location) {
			return this.discovery.memory().history().mayJoin(location.groupId(), location.membership().ancestry());
		}

		@Override
		void openStorage(GroupLocation location, int memberId) {
			this.storage.openReplacing(memberId);
		}

		/** The directory keeps its state until the next incarnation has stored one. */
		@Override
		void releaseStorage(@Nullable Replica ended, IncarnationEnd transition) {
			this.discovery.setStored(null);
			GroupSummary last = (ended != null) ? GroupSummary.of(ended.report()) : null;
			if (last != null) {
				this.storage.recordLog(last.id(), last.logPosition());
			}
			if (transition.givesUpState()) {
				this.storage.close();
			}
		}

		@Override
		NodeState afterRepair(Incarnations incarnations) {
			this.discovery.recordUsedDirectory(null);
			return super.afterRepair(incarnations);
		}

		@Override
		Optional<NodeState> yieldBeforeStart(Condition.Yielded cause) {
			String reason = ConflictText.whyYielded(cause);
			this.storage.fenceFile().write(reason);
			return Optional.of(fenced(reason));
		}

		private NodeState fenced(String reason) {
			this.storage.close();
			StoredReplica stored = this.discovery.stored();
			this.discovery.setStored((stored != null) ? stored.fenced() : null);
			return new NodeState.Fenced(new Condition.Fenced(reason));
		}

		@Override
		void onRound(Round round, Replica replica) {
			if (!round.results().isEmpty()) {
				round.peersOf(replica.report()).forEach(replica::onAddress);
			}
		}

		@Override
		void onLeaving(Replica replica, IncarnationEnd transition, long nowNanos) {
			super.onLeaving(replica, transition, nowNanos);
			if (GroupSummary.of(replica.report()) != null) {
				this.discovery.recordUsedDirectory(replica.report().groupId());
			}
		}

	}

}
