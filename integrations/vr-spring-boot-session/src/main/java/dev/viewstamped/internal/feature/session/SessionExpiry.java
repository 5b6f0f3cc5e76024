package dev.viewstamped.internal.feature.session;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import dev.viewstamped.CommandContext;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.feature.session.SessionCommands.ExpireSessions;

/**
 * Index of the HTTP sessions by the earliest time at which they can expire, with one
 * timer for the first of them. An access to a session does not update the index. Instead,
 * the timer indexes the session again if it finds that it has not expired.
 */
final class SessionExpiry {

	/**
	 * A timer that is overdue for this long is replaced, because its command may have
	 * failed.
	 */
	private static final Duration MAX_DELAY = Duration.ofMinutes(1);

	/**
	 * The furthest ahead that the expiry timer is scheduled, because a session timeout
	 * can be longer than timers support.
	 */
	private static final Duration MAX_WAIT = Duration.ofDays(365);

	/**
	 * The minimum time between two runs of the expiry timer, which lets event listeners
	 * keep up when many HTTP sessions expire at once.
	 */
	private static final long PAUSE_MILLIS = 100;

	private static final String TIMER = "";

	private final ReplicatedMap<Key, Boolean> index;

	private final ReplicatedMap<String, Timer> timer;

	SessionExpiry(ReplicatedState state) {
		this.index = state.map("vr.session.expiry", Key.class, Boolean.class);
		this.timer = state.map("vr.session.timer", String.class, Timer.class);
	}

	/**
	 * Add a live HTTP session to the expiry index, so that the timer checks it no later
	 * than when it expires.
	 * @return the session, with {@code dueMillis} set to the time of that check
	 */
	StoredSession track(UUID key, StoredSession session, CommandContext context) {
		Instant expiry = session.expiry();
		long dueMillis = (expiry != null) ? expiry.toEpochMilli() + 1 : 0;
		if (session.dueMillis() > context.time().toEpochMilli() && session.dueMillis() <= dueMillis) {
			return session;
		}
		remove(key, session);
		if (expiry != null) {
			this.index.put(new Key(dueMillis, key), true);
			fireBy(dueMillis, context);
		}
		return session.dueAt(dueMillis);
	}

	void remove(UUID key, StoredSession session) {
		this.index.remove(new Key(session.dueMillis(), key));
	}

	/** Return the first sessions that are due to be checked for expiry. */
	List<UUID> due(int limit, CommandContext context) {
		return this.index.entries()
			.map(Map.Entry::getKey)
			.takeWhile((entry) -> entry.dueMillis() <= context.time().toEpochMilli())
			.limit(limit)
			.map(Key::session)
			.toList();
	}

	/** Reschedule the expiry timer for the earliest HTTP session in the index. */
	void restart(CommandContext context) {
		cancel(context);
		long earliestMillis = context.time().toEpochMilli() + PAUSE_MILLIS;
		this.index.entries()
			.findFirst()
			.ifPresent((first) -> fireBy(Math.max(first.getKey().dueMillis(), earliestMillis), context));
	}

	private void fireBy(long dueMillis, CommandContext context) {
		long nowMillis = context.time().toEpochMilli();
		Timer pending = this.timer.get(TIMER);
		boolean failed = pending != null && pending.dueMillis() < nowMillis - MAX_DELAY.toMillis();
		if (pending == null || failed || pending.dueMillis() > dueMillis) {
			cancel(context);
			long millis = failed ? nowMillis
					: Math.max(nowMillis, Math.min(dueMillis, nowMillis + MAX_WAIT.toMillis()));
			this.timer.put(TIMER,
					new Timer(context.schedule(Instant.ofEpochMilli(millis), new ExpireSessions()), millis));
		}
	}

	private void cancel(CommandContext context) {
		Timer pending = this.timer.get(TIMER);
		if (pending != null) {
			context.cancel(pending.id());
			this.timer.remove(TIMER);
		}
	}

	record Key(long dueMillis, UUID session) {
	}

	record Timer(UUID id, long dueMillis) {
	}

}
