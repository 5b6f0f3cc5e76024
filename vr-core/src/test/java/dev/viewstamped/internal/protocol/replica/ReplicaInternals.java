package dev.viewstamped.internal.protocol.replica;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.checkpoint.ProtocolSection;
import dev.viewstamped.internal.protocol.replica.core.LogApplier;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload;
import dev.viewstamped.internal.protocol.replica.core.Peer;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.read.Reads;
import dev.viewstamped.internal.protocol.replica.report.Status;
import dev.viewstamped.internal.protocol.replica.session.CachedReply;
import dev.viewstamped.internal.protocol.replica.session.ClientTableEntry;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecovery;
import dev.viewstamped.internal.protocol.replica.view.DoViewChanges;
import dev.viewstamped.internal.protocol.state.Checkpoint;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of the internal state that a replica does not report, for checkers
 * that need global knowledge.
 */
public interface ReplicaInternals {

	/**
	 * Create a view of the given replica.
	 * @return a live view that reflects every subsequent step
	 */
	static OfReplica of(Replica replica) {
		return new OfReplica(replica);
	}

	/**
	 * Return the ID of the replica's group.
	 */
	UUID groupId();

	/**
	 * Return the replica's incarnation number.
	 */
	long incarnation();

	/**
	 * Return the latest incarnation of the given member that the replica knows of.
	 */
	long knownIncarnation(int memberId);

	/**
	 * Return the replica's current epoch, whose log it holds.
	 */
	long epoch();

	/**
	 * Return the epoch that starts when the given entry is applied.
	 * @param entry an entry that ends an epoch
	 * @return the next epoch and its members
	 */
	static NextEpoch nextEpoch(Entry entry) {
		MembershipPayload.Change change = MembershipPayload.Change.decode(entry.payload());
		return new NextEpoch(change.next(), change.incarnations());
	}

	/**
	 * Encode the payload of an entry that starts an epoch.
	 * @param next the new epoch
	 * @param replaced the previous configuration
	 */
	static byte[] payload(NextEpoch next, Configuration replaced) {
		return new MembershipPayload.Change(next.configuration(), next.incarnations(), replaced)
			.encode(Versions.OLDEST_PROTOCOL);
	}

	/**
	 * Encode the payload of an entry that upgrades the group to newer versions.
	 * @param next the new versions
	 */
	static byte[] payload(Versions next) {
		return new MembershipPayload.NewVersions(next).encode();
	}

	/**
	 * Return the versions to which the given entry upgrades the group.
	 */
	static Versions versions(Entry entry) {
		return MembershipPayload.NewVersions.decode(entry.payload()).versions();
	}

	/**
	 * Return the versions that the group had agreed on when the given checkpoint was
	 * taken.
	 */
	static Versions versions(Checkpoint checkpoint) {
		byte[] section = checkpoint.snapshot().section("replica");
		return (section != null) ? ProtocolSection.decode(section).membership().versions() : Versions.FIRST;
	}

	/**
	 * An epoch started by a log entry.
	 *
	 * @param configuration the members of the epoch
	 * @param incarnations the member incarnations that may enter the epoch without
	 * recovery
	 */
	public record NextEpoch(Configuration configuration, List<Long> incarnations) {

	}

	/**
	 * Return the view of the current epoch whose log the replica holds.
	 * @return the last view in which the replica had normal status
	 */
	long lastNormalView();

	/**
	 * Return the length of the log.
	 * @return the last op-number
	 */
	long opNumber();

	/**
	 * Return the op-number of the last entry that was removed from the log because a
	 * checkpoint covers it.
	 * @return the op-number, or 0 if the log is complete
	 */
	long baseOpNumber();

	/**
	 * Return the log entry with the given op-number.
	 * @param opNumber an op-number greater than {@link #baseOpNumber()}, up to the last
	 * op-number
	 */
	Entry entry(long opNumber);

	/**
	 * Return an entry that was applied lately, even if it has been truncated.
	 */
	default @Nullable Entry recentEntry(long opNumber) {
		return null;
	}

	/**
	 * Return the viewstamp of an entry, even if the entry is no longer in the log.
	 * @param opNumber an op-number from 1 to the last op-number
	 */
	default Viewstamp viewstamp(long opNumber) {
		return (opNumber > baseOpNumber()) ? entry(opNumber).viewstamp() : history().viewstamp(opNumber);
	}

	/**
	 * Return the commands in the log that are not applied yet.
	 */
	default List<Entry> unappliedCommands() {
		return List.of();
	}

	/**
	 * Return the viewstamps of the log.
	 * @return a copy of the history
	 */
	History history();

	/**
	 * Return a digest of the client table that covers the sessions, their finished
	 * requests and the cached replies.
	 */
	long clientTableDigest();

	/**
	 * Return whether the replica currently holds a read lease.
	 */
	default boolean hasLease() {
		return false;
	}

	/**
	 * Return all variables that a message can change, except for the last-contact times.
	 * @return the values to compare
	 */
	List<Object> variables();

	/**
	 * An implementation that reads private fields by reflection.
	 */
	public final class OfReplica implements ReplicaInternals {

		private static final int RECENT_ENTRIES = 2000;

		private static final Field LOW = field(ClientTableEntry.class, "low");

		private static final Field REPLIES = field(ClientTableEntry.class, "replies");

		private final ReplicaState state;

		private final LogApplier applier;

		private final Reads reads;

		private final Map<UUID, ClientTableEntry> sessions;

		private final Map<?, ?> doViewChanges;

		private final ForcedRecovery forcedRecovery;

		private final Map<Long, Entry> recent = new HashMap<>();

		private OfReplica(Replica replica) {
			this.state = read(replica, "state", ReplicaState.class);
			SubProtocols protocols = read(replica, "protocols", SubProtocols.class);
			this.applier = protocols.applier;

			this.reads = protocols.reads;
			this.doViewChanges = read(read(protocols.viewChange, "doViewChanges", DoViewChanges.class), "byMember",
					Map.class);
			@SuppressWarnings("unchecked")
			Map<UUID, ClientTableEntry> table = read(this.applier.clientTable(), "sessions", Map.class);
			this.sessions = table;
			this.forcedRecovery = protocols.forcedRecovery;
		}

		@Override
		public UUID groupId() {
			return this.state.groupId();
		}

		public ForcedRecovery forcedRecovery() {
			return this.forcedRecovery;
		}

		public Status status() {
			return this.state.status();
		}

		/**
		 * Return whether the replica is between epochs, or its log ends the current one.
		 */
		public boolean isAtEndOfEpoch() {
			return status() == Status.TRANSITIONING || status() == Status.RETIRED
					|| this.state.knownMembership().endsEpoch();
		}

		public long commitNumber() {
			return this.state.commitNumber();
		}

		/**
		 * Return the number of replicas that this one has a record or an incarnation of.
		 */
		public int rememberedReplicas() {
			return Math.max(this.state.peers().size(), this.state.crashVector().size());
		}

		public Membership membership() {
			return this.state.knownMembership().membership();
		}

		public Membership lastMembership() {
			return this.applier.lastMembership();
		}

		@Override
		public long incarnation() {
			return this.state.incarnation();
		}

		@Override
		public long knownIncarnation(int memberId) {
			return this.state.crashVector().get(memberId);
		}

		@Override
		public boolean hasLease() {
			return this.reads.hasLease();
		}

		@Override
		public long epoch() {
			return this.state.epoch();
		}

		@Override
		public long lastNormalView() {
			return this.state.lastNormalView();
		}

		@Override
		public long opNumber() {
			return this.state.log().opNumber();
		}

		@Override
		public long baseOpNumber() {
			return this.state.log().base().opNumber();
		}

		@Override
		public Entry entry(long opNumber) {
			return this.state.log().get(opNumber);
		}

		/**
		 * Remember the entry that has just been applied.
		 */
		public void onApplied() {
			long applied = this.applier.appliedNumber();
			if (applied > baseOpNumber()) {
				this.recent.put(applied, entry(applied));
				this.recent.remove(applied - RECENT_ENTRIES);
			}
		}

		@Override
		public @Nullable Entry recentEntry(long opNumber) {
			return this.recent.get(opNumber);
		}

		@Override
		public List<Entry> unappliedCommands() {
			List<Entry> entries = new ArrayList<>();
			for (long op = this.applier.appliedNumber() + 1; op <= opNumber(); op++) {
				if (entry(op).operation() == Operation.COMMAND) {
					entries.add(entry(op));
				}
			}
			return entries;
		}

		@Override
		public History history() {
			return this.state.log().history();
		}

		@Override
		public long clientTableDigest() {
			long digest = 0;
			for (ClientTableEntry session : this.sessions.values()) {
				// A sum is independent of the map's iteration order
				digest += digest(session);
			}
			return digest;
		}

		@Override
		public List<Object> variables() {
			return List.of(this.state.groupId(), this.state.view(), this.state.status(), this.state.lastNormalView(),
					this.state.commitNumber(), this.state.log().opNumber(), this.state.log().lastViewstamp(),
					this.state.crashVector(),
					this.state.peers().stream().mapToLong(Peer::acknowledged).filter((op) -> op > 0).boxed().toList(),
					List.copyOf(this.doViewChanges.values()));
		}

		private static long digest(ClientTableEntry session) {
			long low = low(session);
			long digest = session.client().hashCode() * 31L + session.session();
			digest = mix(digest + session.lastOpNumber());
			digest = mix(digest + session.lastTimestampNanos());
			digest = mix(digest + low);
			for (long n = low + 1; n <= low + window(session); n++) {
				CachedReply reply = session.find(n);
				if (reply != null) {
					digest = mix(digest + reply.requestNumber());
					digest = mix(digest + reply.viewstamp().opNumber() * 8 + reply.outcome().ordinal());
					digest = mix(digest + Arrays.hashCode(reply.result()));
				}
			}
			return digest;
		}

		private static long low(ClientTableEntry session) {
			try {
				return LOW.getLong(session);
			}
			catch (IllegalAccessException ex) {
				throw new IllegalStateException("Cannot read " + LOW, ex);
			}
		}

		private static int window(ClientTableEntry session) {
			try {
				return ((CachedReply[]) REPLIES.get(session)).length;
			}
			catch (IllegalAccessException ex) {
				throw new IllegalStateException("Cannot read " + REPLIES, ex);
			}
		}

		private static long mix(long value) {
			long mixed = value * 0x9E3779B97F4A7C15L;
			return mixed ^ (mixed >>> 29);
		}

		static <T> T read(Object object, String name, Class<T> type) {
			try {
				return type.cast(field(object.getClass(), name).get(object));
			}
			catch (IllegalAccessException ex) {
				throw new IllegalStateException("Cannot read " + name + " of " + object.getClass(), ex);
			}
		}

		private static Field field(Class<?> type, String name) {
			try {
				Field field = type.getDeclaredField(name);
				field.setAccessible(true);
				return field;
			}
			catch (NoSuchFieldException ex) {
				throw new IllegalStateException("No field " + name + " of " + type, ex);
			}
		}

	}

}
