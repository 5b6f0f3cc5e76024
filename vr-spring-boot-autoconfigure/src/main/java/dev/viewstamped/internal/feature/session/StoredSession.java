package dev.viewstamped.internal.feature.session;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * Metadata of an HTTP session in the replicated state, without its attributes.
 *
 * @param id the id that its browser has
 * @param createdAt when it was created, by the clock of the copy that did it
 * @param usedAt when it was used, as far as the group was told, in replicated time
 * @param timeoutMillis how long it is kept unused; negative for ever
 * @param user name of the user who is logged in; empty if nobody is
 * @param attributeBytes size of its attributes
 * @param timer the timer that looks after it; {@code null} if there is none
 * @param timerAt when that timer is due
 */
public record StoredSession(String id, Instant createdAt, Instant usedAt, long timeoutMillis, String user,
		int attributeBytes, @Nullable UUID timer, @Nullable Instant timerAt) {

	/** The part of the time-out that may pass before the group is told of a use. */
	private static final int USE_INTERVALS = 10;

	/**
	 * How long a session may be used before the group has to be told.
	 */
	public static Duration useInterval(Duration timeout) {
		return timeout.dividedBy(USE_INTERVALS);
	}

	/**
	 * When a session ends if the group hears of no use until then. It may have been used
	 * after the last use that the group was told of.
	 * @return the time; {@code null} if that is never
	 */
	public static @Nullable Instant end(Instant usedAt, Duration timeout) {
		return (timeout.isNegative() || timeout.isZero()) ? null : usedAt.plus(timeout).plus(useInterval(timeout));
	}

	@Nullable Instant end() {
		return end(this.usedAt, Duration.ofMillis(this.timeoutMillis));
	}

	boolean hasEnded(Instant now) {
		Instant end = end();
		return end != null && !end.isAfter(now);
	}

	/**
	 * The session after a request.
	 * @param command what the request has changed
	 * @param now the time of the command
	 * @param moreBytes by how much its attributes have grown
	 */
	StoredSession changedBy(SaveSession command, Instant now, int moreBytes) {
		Instant used = now.minusMillis(command.idleMillis());
		return new StoredSession((command.id() != null) ? command.id() : this.id, this.createdAt,
				used.isAfter(this.usedAt) ? used : this.usedAt,
				(command.timeoutMillis() != null) ? command.timeoutMillis() : this.timeoutMillis,
				(command.user() != null) ? command.user() : this.user, this.attributeBytes + moreBytes, this.timer,
				this.timerAt);
	}

	StoredSession withTimer(UUID newTimer, Instant newTimerAt) {
		return new StoredSession(this.id, this.createdAt, this.usedAt, this.timeoutMillis, this.user,
				this.attributeBytes, newTimer, newTimerAt);
	}

}
