package dev.viewstamped.lock;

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
import dev.viewstamped.lock.Answer.Outcome;
import dev.viewstamped.lock.ListLocks.ListedLock;
import dev.viewstamped.lock.LockCommands.ClaimLock;
import dev.viewstamped.lock.LockCommands.EndLease;
import dev.viewstamped.lock.LockCommands.FindAsked;
import dev.viewstamped.lock.LockCommands.FindClaim;
import dev.viewstamped.lock.LockCommands.ListLeases;
import dev.viewstamped.lock.LockCommands.ListedLease;
import dev.viewstamped.lock.LockCommands.ReleaseLock;
import dev.viewstamped.lock.LockCommands.ReleaseLocks;
import dev.viewstamped.lock.LockCommands.RenewLock;
import dev.viewstamped.lock.LockCommands.RenewSession;
import dev.viewstamped.lock.LockCommands.UseLock;
import dev.viewstamped.service.InternalCommandContext;
import org.jspecify.annotations.Nullable;

/**
 * Replicated state machine of the lock service: handles the lock commands, and stores
 * each lock's holder, waiters and leases. Each lock has a queue of claims, and the first
 * one has the lock.
 * <p>
 * {@link LeaseWatch} tells when a lease has ended. Only a lock that was released for
 * later also ends by the time of the group.
 * <p>
 * The state quota limits new claims only. The other commands add a bounded amount for
 * each process or claim, and refusing them would cost holders their locks.
 */
public final class LockTable {

	static final String CLAIMS = "vr.lock.claims";

	static final String ASKED = "vr.lock.asked";

	/** Claims that one command removes, so that others need not wait for long. */
	private static final int MOST_REMOVED = 500;

	private final ReplicatedMap<Place, ClaimId> queues;

	private final ReplicatedMap<ClaimId, Claim> claims;

	/** Of sessions, and of claims that have one of their own. */
	private final ReplicatedMap<ClaimId, Lease> leases;

	/** Numbers of the claims that a session's process is to look at. */
	private final ReplicatedMap<UUID, List<Long>> asked;

	private final FencingTokens tokens;

	/**
	 * Create a table that is empty in a new group.
	 * @param state where it is kept
	 */
	public LockTable(ReplicatedState state) {
		this.queues = state.map("vr.locks", Place.class, ClaimId.class);
		this.claims = state.map(CLAIMS, ClaimId.class, Claim.class);
		this.tokens = new FencingTokens(state);
		this.leases = state.map("vr.lock.leases", ClaimId.class, Lease.class);
		this.asked = state.map(ASKED, UUID.class, new ValueType<List<Long>>() {
		});
	}

	ReplicatedMap<ClaimId, Claim> claims() {
		return this.claims;
	}

	ReplicatedMap<ClaimId, Lease> leases() {
		return this.leases;
	}

	@ReplicatedCommand("vr.lock.session")
	boolean renew(RenewSession command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		ClaimId id = ClaimId.ofSession(command.session());
		Lease present = this.leases.get(id);
		if ((present != null) ? present.ended() : !command.opens()) {
			return false;
		}
		long lateUpTo = (present != null) ? present.lateUpTo() : 0;
		this.leases.put(id, new Lease(command.process(), command.leaseMillis(), context.opNumber(), lateUpTo, false));
		return true;
	}

	@ReplicatedCommand("vr.lock.claim")
	Answer claim(ClaimLock command, CommandContext context) {
		ClaimId id = command.id();
		if (this.claims.containsKey(id)) {
			return find(id);
		}
		Lease session = this.leases.get(ClaimId.ofSession(id.session()));
		if (session == null || session.ended()) {
			return Answer.of(Outcome.NO_SESSION);
		}
		if (id.number() <= session.lateUpTo()) {
			return Answer.of(Outcome.LATE);
		}
		ClaimId holder = holder(command.lock());
		if (holder != null && claim(holder).standing() == Standing.LAPSED) {
			remove(holder, context);
			holder = null;
		}
		if (holder != null && !command.waits() && !claim(holder).maybeUnused()) {
			return Answer.of(Outcome.REFUSED);
		}
		this.queues.put(new Place(command.lock(), context.opNumber()), id);
		// If it has to wait, its own lease begins when its process has heard of the grant
		long leaseMillis = (holder == null) ? command.leaseMillis() : 0;
		Claim claim = new Claim(command.lock(), command.owner(), context.opNumber(), leaseMillis, Standing.WAITING, 0,
				context.time().toEpochMilli(), 0, 0);
		if (holder == null) {
			return Answer.of(grant(id, claim, command.keeps() ? Standing.KEPT : Standing.USED, context));
		}
		this.claims.put(id, claim);
		if (claim(holder).standing() == Standing.KEPT) {
			this.claims.put(holder, claim(holder).with(Standing.ASKED));
			ask(holder);
		}
		return find(id);
	}

	/**
	 * Have a process look at a claim, and tell what it does with the lock.
	 */
	private void ask(ClaimId id) {
		List<Long> numbers = new ArrayList<>(asked(id.session()));
		if (!numbers.contains(id.number())) {
			numbers.add(id.number());
			this.asked.put(id.session(), numbers);
		}
	}

	private void answered(ClaimId id) {
		List<Long> numbers = new ArrayList<>(asked(id.session()));
		if (numbers.remove(Long.valueOf(id.number()))) {
			if (numbers.isEmpty()) {
				this.asked.remove(id.session());
			}
			else {
				this.asked.put(id.session(), numbers);
			}
		}
	}

	private List<Long> asked(UUID session) {
		List<Long> numbers = this.asked.get(session);
		return (numbers != null) ? numbers : List.of();
	}

	@ReplicatedQuery("vr.lock.asked")
	List<Long> find(FindAsked query) {
		return asked(query.session());
	}

	@ReplicatedCommand("vr.lock.use")
	boolean use(UseLock command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		answered(command.id());
		Claim claim = this.claims.get(command.id());
		if (claim != null && claim.maybeUnused()) {
			this.claims.put(command.id(), claim.with(Standing.USED));
		}
		return claim != null && claim.standing() != Standing.WAITING;
	}

	@ReplicatedCommand("vr.lock.renew")
	boolean renew(RenewLock command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		answered(command.id());
		Claim claim = this.claims.get(command.id());
		if (claim == null || claim.standing() == Standing.WAITING) {
			return false;
		}
		if (command.number() <= claim.renewals()) {
			return claim.standing() == Standing.USED;
		}
		Claim renewed = claim.renewed(command.number(), command.leaseMillis(),
				command.last() ? Standing.LEAVING : Standing.USED);
		this.claims.put(command.id(), renewed);
		lease(command.id(), renewed, context);
		if (command.last()) {
			// Replicas that restart count a lease anew. Nobody relies on this one
			context.schedule(context.time().plusNanos(Term.watchedNanos(command.leaseMillis())),
					new EndLease(command.id(), context.opNumber()));
		}
		return true;
	}

	@ReplicatedCommand("vr.lock.release")
	boolean release(ReleaseLock command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		ClaimId id = command.id();
		answered(id);
		if (this.claims.containsKey(id)) {
			return remove(id, context);
		}
		ClaimId sessionId = ClaimId.ofSession(id.session());
		Lease session = this.leases.get(sessionId);
		if (session != null) {
			this.leases.put(sessionId, session.late(id.number()));
		}
		return false;
	}

	@ReplicatedCommand("vr.lock.release-all")
	int release(ReleaseLocks command, CommandContext context) {
		int released = 0;
		for (ClaimId id : command.ids()) {
			released += release(new ReleaseLock(id), context) ? 1 : 0;
		}
		return released;
	}

	@ReplicatedCommand("vr.lock.end")
	boolean end(EndLease command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		Lease lease = this.leases.get(command.id());
		boolean renewedSince = lease != null && command.renewed() != 0 && command.renewed() != lease.renewed();
		if (lease == null || (renewedSince && !lease.ended())) {
			return false;
		}
		if (command.id().number() != 0) {
			endClaim(command.id(), context);
			return false;
		}
		boolean more = endSession(command.id().session(), context);
		if (more) {
			this.leases.put(command.id(), lease.end());
		}
		else {
			this.leases.remove(command.id());
			this.asked.remove(command.id().session());
		}
		return more;
	}

	private void endClaim(ClaimId id, CommandContext context) {
		Claim claim = claim(id);
		boolean wanted = queue(claim.lock()).skip(1).findFirst().isPresent();
		Lease session = this.leases.get(ClaimId.ofSession(id.session()));
		if (claim.standing() == Standing.LEAVING || claim.standing() == Standing.LAPSED || wanted || session == null) {
			remove(id, context);
		}
		else {
			this.leases.put(id, new Lease(session.holder(), session.millis(), context.opNumber(), 0, false));
			this.claims.put(id, claim.with(Standing.LAPSED));
		}
	}

	/**
	 * Remove claims of a session.
	 * @return whether there may be more
	 */
	private boolean endSession(UUID session, CommandContext context) {
		List<ClaimId> some = this.claims.entries(ClaimId.ofSession(session), new ClaimId(session, Long.MAX_VALUE))
			.filter((entry) -> !entry.getValue().outlastsSession())
			.limit(MOST_REMOVED)
			.map(Map.Entry::getKey)
			.toList();
		some.forEach((id) -> remove(id, context));
		return some.size() == MOST_REMOVED;
	}

	@ReplicatedCommand("vr.lock.break")
	boolean take(BreakLock command, CommandContext context) {
		InternalCommandContext.of(context).exemptFromQuota();
		ClaimId holder = holder(command.lock());
		if (holder == null || claim(holder).fencingNumber() != command.fencingNumber()) {
			return false;
		}
		if (this.leases.containsKey(ClaimId.ofSession(holder.session()))) {
			ask(holder);
		}
		return remove(holder, context);
	}

	@ReplicatedQuery("vr.lock.find")
	Answer find(FindClaim query) {
		return find(query.id());
	}

	private Answer find(ClaimId id) {
		Claim claim = this.claims.get(id);
		if (claim != null && claim.standing() == Standing.WAITING) {
			ClaimId holder = Objects.requireNonNull(holder(claim.lock()));
			return Answer.of(claim(holder).maybeUnused() ? Outcome.ASKING : Outcome.WAITING);
		}
		return Answer.of(claim);
	}

	@ReplicatedQuery("vr.lock.leases")
	List<ListedLease> list(ListLeases query) {
		return this.leases.entriesFrom(query.from())
			.limit(query.limit())
			.map((entry) -> new ListedLease(entry.getKey(), entry.getValue()))
			.toList();
	}

	@ReplicatedQuery("vr.lock.list")
	List<ListedLock> list(ListLocks query) {
		List<ListedLock> locks = new ArrayList<>();
		Iterator<Map.Entry<Place, ClaimId>> entries = this.queues.entriesFrom(new Place(query.from(), 0)).iterator();
		Map.Entry<Place, ClaimId> next = entries.hasNext() ? entries.next() : null;
		while (next != null && locks.size() < query.limit()) {
			Map.Entry<Place, ClaimId> holder = next;
			int waiting = -1;
			while (next != null && next.getKey().lock().equals(holder.getKey().lock())) {
				waiting++;
				next = entries.hasNext() ? entries.next() : null;
			}
			locks.add(describe(holder.getValue(), waiting));
		}
		return locks;
	}

	private ListedLock describe(ClaimId id, int waiting) {
		Claim claim = claim(id);
		Lease session = this.leases.get(ClaimId.ofSession(id.session()));
		Lease lease = (claim.leaseMillis() > 0) ? this.leases.get(id) : session;
		String process = (lease != null) ? lease.holder() : (session != null) ? session.holder() : "";
		return new ListedLock(claim.lock(), process, claim.owner(), claim.fencingNumber(),
				Instant.ofEpochMilli(claim.sinceMillis()), claim.standing() == Standing.USED,
				(lease != null) ? lease.millis() : 0, waiting);
	}

	private Stream<ClaimId> queue(String lock) {
		return this.queues.entries(new Place(lock, 0), new Place(lock, Long.MAX_VALUE)).map(Map.Entry::getValue);
	}

	private @Nullable ClaimId holder(String lock) {
		return queue(lock).findFirst().orElse(null);
	}

	private Claim claim(ClaimId id) {
		return Objects.requireNonNull(this.claims.get(id));
	}

	private Claim grant(ClaimId id, Claim claim, Standing as, CommandContext context) {
		Claim granted = claim.granted(as, this.tokens.next(context), context.opNumber(), context.time().toEpochMilli());
		this.claims.put(id, granted);
		if (granted.leaseMillis() > 0) {
			lease(id, granted, context);
		}
		return granted;
	}

	private void lease(ClaimId id, Claim claim, CommandContext context) {
		Lease session = this.leases.get(ClaimId.ofSession(id.session()));
		String holder = (session != null) ? session.holder() : claim.owner();
		this.leases.put(id, new Lease(holder, claim.leaseMillis(), context.opNumber(), 0, false));
	}

	/**
	 * Remove a claim, and give its lock to the next one.
	 * @return whether it had the lock
	 */
	private boolean remove(ClaimId id, CommandContext context) {
		Claim claim = claim(id);
		this.claims.remove(id);
		this.queues.remove(new Place(claim.lock(), claim.place()));
		if (claim.leaseMillis() > 0) {
			this.leases.remove(id);
		}
		if (claim.standing() == Standing.WAITING) {
			return false;
		}
		ClaimId next = holder(claim.lock());
		if (next != null) {
			grant(next, claim(next), Standing.USED, context);
		}
		return true;
	}

}
