package dev.viewstamped.internal.feature.lock;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ValueType;
import dev.viewstamped.internal.feature.lock.ListLocks.ListedLock;
import dev.viewstamped.internal.feature.lock.LockCommands.ClaimLock;
import dev.viewstamped.internal.feature.lock.LockCommands.EndLease;
import dev.viewstamped.internal.feature.lock.LockCommands.FindClaim;
import dev.viewstamped.internal.feature.lock.LockCommands.FindRecalled;
import dev.viewstamped.internal.feature.lock.LockCommands.ListLeases;
import dev.viewstamped.internal.feature.lock.LockCommands.ListedLease;
import dev.viewstamped.internal.feature.lock.LockCommands.ReleaseLock;
import dev.viewstamped.internal.feature.lock.LockCommands.ReleaseLocks;
import dev.viewstamped.internal.feature.lock.LockCommands.RenewLock;
import dev.viewstamped.internal.feature.lock.LockCommands.RenewSession;
import dev.viewstamped.internal.feature.lock.LockCommands.UseLock;
import dev.viewstamped.internal.feature.lock.LockResponse.Outcome;
import dev.viewstamped.internal.group.FeatureLayout.Maps;
import dev.viewstamped.internal.group.TimeShift;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateArea.Reserve;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.spi.InternalCommandContext;
import org.jspecify.annotations.Nullable;

/**
 * Replicated state machine of the lock service. Handles the lock commands and stores each
 * lock's holder, waiters and leases. Each lock has a queue of requests, and the first
 * request holds the lock.
 * <p>
 * {@link LeaseWatch} decides when a lease has expired. It counts from zero when a replica
 * restarts, so two kinds of lock also expire by replicated time: one with a delayed
 * release, and a job's lock whose holder is gone.
 * <p>
 * A forced recovery keeps the table, so locks with a lease of their own survive. If the
 * recovery may have lost log entries, it ends all lock sessions and starts a
 * {@link RecoveryPause}.
 * <p>
 * The state quota limits only new requests. The other commands add a bounded amount of
 * state per process or request, and rejecting them would cost holders their locks.
 */
public final class LockTable {

	static final String REQUESTS = "vr.lock.requests";

	static final String RECALLED_REQUESTS = "vr.lock.recalled";

	/** The prefix that the ShedLock provider gives to the names of its locks. */
	static final String JOB_PREFIX = "shedlock:";

	/**
	 * The maximum number of requests that one command removes, so that it does not hold
	 * up other commands.
	 */
	private static final int MAX_REMOVED = 500;

	private final ReplicatedMap<QueueKey, LockRequestId> queues;

	private final ReplicatedMap<LockRequestId, LockRequest> requests;

	/** The leases of sessions, and of requests with an explicit lease. */
	private final ReplicatedMap<LockRequestId, LockLease> leases;

	/**
	 * For each lock session, the sequence numbers of its requests whose locks another
	 * process wants or an operator has force-released.
	 */
	private final ReplicatedMap<UUID, List<Long>> recalled;

	private final FencingTokens tokens;

	private final RecoveryPause pause;

	private final Duration sessionLease;

	private final TimeShift timeShift;

	private final transient RecentHolders recent = new RecentHolders();

	/**
	 * Create the table, which is empty in a new group.
	 * @param state the replicated state that stores the table
	 * @param lease for how long no lock is granted after a forced recovery
	 */
	public LockTable(ReplicatedState state, Duration lease) {
		this(state, lease, TimeShift.NONE);
	}

	LockTable(ReplicatedState state, Duration lease, TimeShift timeShift) {
		this.pause = new RecoveryPause(state, lease);
		this.sessionLease = lease;
		this.timeShift = timeShift;
		this.queues = state.map("vr.locks", QueueKey.class, LockRequestId.class);
		this.requests = state.map(REQUESTS, LockRequestId.class, LockRequest.class);
		this.tokens = new FencingTokens(state);
		this.leases = state.map("vr.lock.leases", LockRequestId.class, LockLease.class);
		this.recalled = state.map(RECALLED_REQUESTS, UUID.class, new ValueType<List<Long>>() {
		});
	}

	/**
	 * Declare the maps of locks. A restored group starts without requests and leases, but
	 * with the last fencing token.
	 */
	public static List<Maps> maps() {
		StateArea locks = new StateArea(4, "locks", 100, Reserve.ALWAYS, false, StateArea.REJECTED, "Release locks");
		return List.of(new Maps(FencingTokens.VALUE, locks, true), new Maps("vr.lock", locks, false),
				new Maps(StateLayout.RECOVERY, locks, false));
	}

	ReplicatedMap<LockRequestId, LockRequest> requests() {
		return this.requests;
	}

	ReplicatedMap<LockRequestId, LockLease> leases() {
		return this.leases;
	}

	@ReplicatedCommand("vr.lock.session")
	boolean renew(RenewSession command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		LockRequestId id = LockRequestId.ofSession(command.session());
		LockLease current = this.leases.get(id);
		if ((current != null) ? hasEnded(current) : !command.opens()) {
			return false;
		}
		long lateUpTo = (current != null) ? current.lateUpTo() : 0;
		this.leases.put(id,
				new LockLease(command.process(), command.leaseMillis(), context.opNumber(), lateUpTo, false));
		return true;
	}

	/**
	 * Return whether a lock session is over. A forced recovery ends all earlier sessions,
	 * because their processes may hold locks that were granted in lost log entries.
	 */
	private boolean hasEnded(LockLease session) {
		return session.ended() || session.lateUpTo() == Long.MAX_VALUE || this.pause.follows(session.renewed());
	}

	@ReplicatedCommand("vr.lock.claim")
	LockResponse request(ClaimLock command, CommandContext context) {
		LockRequestId id = command.id();
		if (this.requests.containsKey(id)) {
			return find(id);
		}
		LockLease session = this.leases.get(LockRequestId.ofSession(id.session()));
		if (session == null || hasEnded(session)) {
			return LockResponse.of(Outcome.NO_SESSION);
		}
		if (this.pause.isActive()) {
			return LockResponse.of(Outcome.PAUSED);
		}
		if (id.number() <= session.lateUpTo()) {
			return LockResponse.of(Outcome.LATE);
		}
		LockRequestId holder = holder(command.lock());
		if (holder != null && request(holder).state() == RequestState.EXPIRED) {
			remove(holder, context);
			holder = null;
		}
		if (holder != null && !command.waits() && !request(holder).maybeUnused()) {
			return LockResponse.of(Outcome.REFUSED);
		}
		this.queues.put(new QueueKey(command.lock(), context.opNumber()), id);
		// A request that has to wait starts its explicit lease only after its process
		// learns of the grant
		long leaseMillis = (holder == null) ? command.leaseMillis() : 0;
		LockRequest request = new LockRequest(command.lock(), command.owner(), context.opNumber(), leaseMillis,
				RequestState.WAITING, 0, context.time().toEpochMilli(), 0, 0);
		if (holder == null) {
			return LockResponse
				.of(grant(id, request, command.recallable() ? RequestState.CACHED : RequestState.HELD, context))
				.withWorthCaching(this.recent.granted(command.lock(), id.session()));
		}
		this.requests.put(id, request);
		if (request(holder).state() == RequestState.CACHED) {
			this.requests.put(holder, request(holder).with(RequestState.RECALLED));
			recall(holder);
		}
		return find(id);
	}

	/**
	 * Ask a request's process to check the request and report whether it is using the
	 * lock.
	 */
	private void recall(LockRequestId id) {
		List<Long> numbers = new ArrayList<>(recalled(id.session()));
		if (!numbers.contains(id.number())) {
			numbers.add(id.number());
			this.recalled.put(id.session(), numbers);
		}
	}

	private void clearRecall(LockRequestId id) {
		List<Long> numbers = new ArrayList<>(recalled(id.session()));
		if (numbers.remove(Long.valueOf(id.number()))) {
			if (numbers.isEmpty()) {
				this.recalled.remove(id.session());
			}
			else {
				this.recalled.put(id.session(), numbers);
			}
		}
	}

	private List<Long> recalled(UUID session) {
		List<Long> numbers = this.recalled.get(session);
		return (numbers != null) ? numbers : List.of();
	}

	@ReplicatedQuery("vr.lock.recalled")
	List<Long> find(FindRecalled query) {
		return recalled(query.session());
	}

	@ReplicatedCommand("vr.lock.use")
	boolean use(UseLock command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		clearRecall(command.id());
		LockRequest request = this.requests.get(command.id());
		if (request != null && request.maybeUnused()) {
			this.requests.put(command.id(), request.with(RequestState.HELD));
		}
		return request != null && request.state() != RequestState.WAITING;
	}

	@ReplicatedCommand("vr.lock.renew")
	boolean renew(RenewLock command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		clearRecall(command.id());
		LockRequest request = this.requests.get(command.id());
		if (request == null || request.state() == RequestState.WAITING) {
			return false;
		}
		if (command.reacquires() && this.pause.follows(request.queuePosition())) {
			// Do not revive a lease that expired and dates from before a forced recovery.
			// The lost log entries may have granted the lock to another holder
			return false;
		}
		if (command.number() <= request.renewals()) {
			return request.state() == RequestState.HELD;
		}
		long heldMillis = Math.max(0, context.time().toEpochMilli() - request.sinceMillis());
		LockRequest renewed = request.renewed(command.number(), heldMillis + command.leaseMillis(),
				command.last() ? RequestState.LEAVING : RequestState.HELD);
		this.requests.put(command.id(), renewed);
		lease(command.id(), renewed.owner(), command.leaseMillis(), context);
		if (isRunningJob(renewed) && !this.leases.containsKey(LockRequestId.ofSession(command.id().session()))) {
			watchLostSession(command.id().session(), context);
		}
		if (command.last()) {
			// This is a delayed release. Schedule a replicated timer for it, because
			// LeaseWatch starts counting from zero when a replica restarts. The timer may
			// safely fire early, since the holder no longer uses the lock
			context.schedule(context.time().plusNanos(LeaseDeadline.expiryNanos(command.leaseMillis())),
					new EndLease(command.id(), context.opNumber()));
		}
		return true;
	}

	@ReplicatedCommand("vr.lock.release")
	boolean release(ReleaseLock command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		LockRequestId id = command.id();
		clearRecall(id);
		if (this.requests.containsKey(id)) {
			return remove(id, context);
		}
		LockRequestId sessionId = LockRequestId.ofSession(id.session());
		LockLease session = this.leases.get(sessionId);
		if (session != null) {
			this.leases.put(sessionId, session.withLateUpTo(id.number()));
		}
		return false;
	}

	@ReplicatedCommand("vr.lock.release-all")
	int release(ReleaseLocks command, CommandContext context) {
		InternalCommandContext.of(context).setAwaited(false);
		int released = 0;
		for (LockRequestId id : command.ids()) {
			released += release(new ReleaseLock(id), context) ? 1 : 0;
		}
		return released;
	}

	@ReplicatedCommand("vr.lock.end")
	boolean end(EndLease command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		if (InternalCommandContext.of(context).isScheduled() && this.timeShift.isMoved()) {
			// Ignore the timer: a test clock may have fired it early, and leases follow
			// real time. LeaseWatch will end the lease
			return false;
		}
		if (command.id().equals(RecoveryPause.ID)) {
			this.pause.end(command.renewed());
			return false;
		}
		LockLease lease = this.leases.get(command.id());
		boolean lost = command.renewed() == EndLease.LOST;
		boolean renewedSince = lease != null && command.renewed() > 0 && command.renewed() != lease.renewed();
		if ((lease == null && !lost) || (lease != null && renewedSince && !lease.ended())) {
			return false;
		}
		UUID session = command.id().session();
		if (command.id().number() != 0) {
			// A clock step can fire the timer early, and the holder may have returned
			if (!InternalCommandContext.of(context).isScheduled() || !isRunningJob(request(command.id()))
					|| !this.leases.containsKey(LockRequestId.ofSession(session))) {
				expireRequest(command.id(), context);
			}
			return false;
		}
		if (lease != null && endSession(session, context)) {
			this.leases.put(command.id(), lease.end());
			return true;
		}
		if (lost && runningJobsOf(session).findAny().isPresent()) {
			watchLostSession(session, context);
		}
		else {
			scheduleEndOfJobLocks(session, context);
			this.leases.remove(command.id());
			this.recalled.remove(session);
		}
		return false;
	}

	/**
	 * Keep the lease of a lost session only as a sign that its jobs are still running. It
	 * admits no requests, and the process renews it by reporting the loss again.
	 */
	private void watchLostSession(UUID session, CommandContext context) {
		LockLease job = Objects
			.requireNonNull(this.leases.get(runningJobsOf(session).findFirst().orElseThrow().getKey()));
		this.leases.put(LockRequestId.ofSession(session),
				new LockLease(job.holder(), this.sessionLease.toMillis(), context.opNumber(), Long.MAX_VALUE, false));
	}

	private Stream<Map.Entry<LockRequestId, LockRequest>> runningJobsOf(UUID session) {
		return requestsOf(session).filter((entry) -> isRunningJob(entry.getValue()));
	}

	/** A delayed release has a timer of its own, which includes the margin. */
	private static boolean isRunningJob(LockRequest request) {
		return request.leaseMillis() > 0 && request.state() == RequestState.HELD
				&& request.lock().startsWith(JOB_PREFIX);
	}

	private void expireRequest(LockRequestId id, CommandContext context) {
		LockRequest request = request(id);
		boolean contended = queue(request.lock()).skip(1).findFirst().isPresent();
		LockLease session = this.leases.get(LockRequestId.ofSession(id.session()));
		if (request.state() == RequestState.LEAVING || request.state() == RequestState.EXPIRED || contended
				|| session == null) {
			remove(id, context);
		}
		else {
			this.leases.put(id, new LockLease(session.holder(), session.millis(), context.opNumber(), 0, false));
			this.requests.put(id, request.with(RequestState.EXPIRED));
		}
	}

	/**
	 * Let the job locks of a process that is gone end on time. They need no margin, and a
	 * clock step does no harm, because nobody uses them.
	 */
	private void scheduleEndOfJobLocks(UUID session, CommandContext context) {
		runningJobsOf(session).limit(MAX_REMOVED).forEach((entry) -> {
			LockLease lease = Objects.requireNonNull(this.leases.get(entry.getKey()));
			LockRequest request = entry.getValue();
			// Format 1 may lack the time at which a lease was extended
			boolean undated = request.renewals() > 0 && request.leaseMillis() == lease.millis();
			context.schedule(undated ? context.time().plusMillis(lease.millis()) : request.leaseEnd(),
					new EndLease(entry.getKey(), lease.renewed()));
		});
	}

	private Stream<Map.Entry<LockRequestId, LockRequest>> requestsOf(UUID session) {
		return this.requests.range(LockRequestId.ofSession(session), new LockRequestId(session, Long.MAX_VALUE))
			.entries();
	}

	/**
	 * Remove a batch of a session's requests.
	 * @return whether more requests may remain
	 */
	private boolean endSession(UUID session, CommandContext context) {
		List<LockRequestId> batch = requestsOf(session).filter((entry) -> !entry.getValue().outlastsSession())
			.limit(MAX_REMOVED)
			.map(Map.Entry::getKey)
			.toList();
		batch.stream().filter(this.requests::containsKey).forEach((id) -> remove(id, context));
		return batch.size() == MAX_REMOVED;
	}

	@ReplicatedCommand("vr.lock.break")
	boolean forceRelease(BreakLock command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		LockRequestId holder = holder(command.lock());
		if (holder == null || request(holder).fencingToken() != command.fencingToken()) {
			return false;
		}
		if (this.leases.containsKey(LockRequestId.ofSession(holder.session()))) {
			recall(holder);
		}
		return remove(holder, context);
	}

	@ReplicatedQuery("vr.lock.find")
	LockResponse find(FindClaim query) {
		return find(query.id());
	}

	private LockResponse find(LockRequestId id) {
		LockRequest request = this.requests.get(id);
		if (request != null && request.state() == RequestState.WAITING) {
			LockRequestId holder = Objects.requireNonNull(holder(request.lock()));
			return LockResponse.of(request(holder).maybeUnused() ? Outcome.RECALLING : Outcome.WAITING);
		}
		return LockResponse.of(request);
	}

	@ReplicatedQuery("vr.lock.leases")
	List<ListedLease> list(ListLeases query) {
		Stream<ListedLease> stored = this.leases.range(query.from(), null)
			.entries()
			.map((entry) -> new ListedLease(entry.getKey(), entry.getValue()));
		return (query.from().equals(RecoveryPause.ID) ? Stream.concat(this.pause.list(), stored) : stored)
			.limit(query.limit())
			.toList();
	}

	@ReplicatedQuery("vr.lock.list")
	List<ListedLock> list(ListLocks query) {
		List<ListedLock> locks = new ArrayList<>();
		Iterator<Map.Entry<QueueKey, LockRequestId>> entries = this.queues.range(new QueueKey(query.from(), 0), null)
			.entries()
			.iterator();
		Map.Entry<QueueKey, LockRequestId> next = entries.hasNext() ? entries.next() : null;
		while (next != null && locks.size() < query.limit()) {
			Map.Entry<QueueKey, LockRequestId> holder = next;
			int waiting = -1;
			while (next != null && next.getKey().lock().equals(holder.getKey().lock())) {
				waiting++;
				next = entries.hasNext() ? entries.next() : null;
			}
			locks.add(describe(holder.getValue(), waiting));
		}
		return locks;
	}

	private ListedLock describe(LockRequestId id, int waiting) {
		LockRequest request = request(id);
		LockLease session = this.leases.get(LockRequestId.ofSession(id.session()));
		LockLease lease = (request.leaseMillis() > 0) ? this.leases.get(id) : session;
		String process = (lease != null) ? lease.holder() : (session != null) ? session.holder() : "";
		return new ListedLock(request.lock(), process, request.owner(), request.fencingToken(),
				Instant.ofEpochMilli(request.sinceMillis()), request.state() == RequestState.HELD,
				(lease != null) ? lease.millis() : 0, waiting);
	}

	private Stream<LockRequestId> queue(String lock) {
		return this.queues.range(new QueueKey(lock, 0), new QueueKey(lock, Long.MAX_VALUE)).values();
	}

	private @Nullable LockRequestId holder(String lock) {
		return queue(lock).findFirst().orElse(null);
	}

	private LockRequest request(LockRequestId id) {
		return Objects.requireNonNull(this.requests.get(id));
	}

	private LockRequest grant(LockRequestId id, LockRequest request, RequestState initialState,
			CommandContext context) {
		LockRequest granted = request.granted(initialState, this.tokens.next(context), context.opNumber(),
				context.time().toEpochMilli());
		this.requests.put(id, granted);
		if (granted.leaseMillis() > 0) {
			lease(id, granted.owner(), granted.leaseMillis(), context);
		}
		return granted;
	}

	private void lease(LockRequestId id, String owner, long millis, CommandContext context) {
		LockLease session = this.leases.get(LockRequestId.ofSession(id.session()));
		String holder = (session != null) ? session.holder() : owner;
		this.leases.put(id, new LockLease(holder, millis, context.opNumber(), 0, false));
	}

	/**
	 * Remove a request. If it held the lock, grant the lock to the next request in the
	 * queue.
	 * @return whether the request held the lock
	 */
	private boolean remove(LockRequestId id, CommandContext context) {
		LockRequest request = request(id);
		this.requests.remove(id);
		this.queues.remove(new QueueKey(request.lock(), request.queuePosition()));
		if (request.leaseMillis() > 0) {
			this.leases.remove(id);
		}
		if (request.state() == RequestState.WAITING) {
			return false;
		}
		LockRequestId next = holder(request.lock());
		while (next != null && this.pause.follows(request(next).queuePosition())) {
			// Drop a waiter whose session was ended by a forced recovery
			remove(next, context);
			next = holder(request.lock());
		}
		if (next != null) {
			grant(next, request(next), RequestState.HELD, context);
			InternalCommandContext.of(context).setAwaited(true);
			this.recent.granted(request.lock(), next.session());
		}
		return true;
	}

}
