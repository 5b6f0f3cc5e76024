package dev.viewstamped.internal.protocol.replica.successor;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.FailureDetector;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.ArbiterReport;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.successor.Claims.Line;
import dev.viewstamped.internal.spi.arbiter.Arbiter;
import org.jspecify.annotations.Nullable;

/**
 * A replica's use of the {@link Arbiter}, in the background and one call at a time.
 * <p>
 * A periodic check rewrites the group's line, and announces its token to the other
 * replicas. A claim asks for the sole right to continue the group from one epoch. Once
 * sent, it is repeated until its outcome is known, even if the quorum returns, because a
 * claim that was written blocks everyone else in that epoch.
 */
final class Arbitration {

	private static final int CHECK_INTERVAL_TIMEOUTS = 30;

	/** How many view-change timeouts a call may take before it is reported. */
	private static final int OVERDUE_TIMEOUTS = 10;

	private final ReplicaState state;

	private final FailureDetector failureDetector;

	private final Arbiter arbiter;

	private final BackgroundExecutor executor;

	private final UUID claimant;

	/** The token at the first check of this incarnation. */
	private @Nullable UUID firstToken;

	private @Nullable UUID token;

	private @Nullable String failure;

	private long claimedEpoch = -1;

	/** The outcome for that epoch, or {@code null} while it is not known. */
	private @Nullable Verdict verdict;

	/** Whether the claim for that epoch may have been written. */
	private boolean sent;

	private boolean busy;

	/** When the current exchange has started, or else when the next one is due. */
	private long dueNanos;

	Arbitration(ReplicaState state, FailureDetector failureDetector, Arbiter arbiter, BackgroundExecutor executor) {
		this.state = state;
		this.failureDetector = failureDetector;
		this.arbiter = arbiter;
		this.executor = executor;
		this.claimant = state.randomId();
		this.dueNanos = state.nowNanos();
	}

	/**
	 * Return whether another replica and this one have both read the same line.
	 */
	boolean isSharedWith(int memberId) {
		return this.token != null && this.token.equals(this.failureDetector.arbiterToken(memberId));
	}

	/**
	 * Return whether another replica has read the same line as this one, or a line that
	 * this one's first check may still find.
	 */
	boolean mayBeSharedWith(int memberId) {
		return isSharedWith(memberId) || (!hasAnnouncedToken() && this.failureDetector.arbiterToken(memberId) != null);
	}

	/**
	 * Return whether another replica may rely on this one to use the arbiter.
	 */
	boolean hasAnnouncedToken() {
		return this.token != null;
	}

	/**
	 * Start to claim an epoch, unless that has been done.
	 */
	void claim(long epoch) {
		if (epoch != this.claimedEpoch) {
			this.claimedEpoch = epoch;
			this.sent = false;
			// Without a check, there is no telling whether the others use this arbiter
			this.verdict = (this.token != null) ? null : Verdict.UNKNOWN_LINE;
			this.dueNanos = this.busy ? this.dueNanos : this.state.nowNanos();
		}
	}

	/**
	 * Give up a claim whose outcome is open, unless it may have been written.
	 */
	void withdraw() {
		if (this.verdict == null && !this.sent) {
			this.claimedEpoch = -1;
		}
	}

	/**
	 * Return the outcome of the claim for an epoch, or {@code null} if none is known.
	 */
	@Nullable Verdict verdict(long epoch) {
		return (epoch == this.claimedEpoch) ? this.verdict : null;
	}

	private boolean isClaiming() {
		return this.claimedEpoch >= this.state.epoch() && this.verdict == null;
	}

	void tick() {
		if (!this.busy && this.state.hasGroup() && this.state.nowNanos() - this.dueNanos >= 0) {
			this.busy = true;
			this.dueNanos = this.state.nowNanos();
			UUID groupId = this.state.groupId();
			call(() -> {
				Arbiter.Row row = this.arbiter.read();
				return new Reading(groupId, row, Claims.parse(row.text()));
			}, this::onRead);
		}
	}

	private void onRead(Reading reading) {
		Line line = reading.claims().find(reading.groupId());
		long epoch = this.claimedEpoch;
		if (!isClaiming()) {
			Line checked = (line != null) ? line : Line.unclaimed(reading.groupId(), this.state.randomId());
			write(reading, checked, () -> onChecked(checked.token()));
		}
		else if (line == null || !line.token().equals(this.token) || !isTrusted(line.token())) {
			conclude(epoch, Verdict.UNKNOWN_LINE);
		}
		else if (line.epoch() >= epoch) {
			conclude(epoch, line.equals(line.claimedBy(this.claimant, epoch)) ? Verdict.WON : Verdict.LOST);
		}
		else {
			this.sent = true;
			write(reading, line.claimedBy(this.claimant, epoch), () -> conclude(epoch, Verdict.WON));
		}
	}

	/**
	 * Return whether a line would show any claim that a voter has won. That is so if it
	 * has existed since this incarnation first announced a token, or if all other voters
	 * have read it too.
	 */
	private boolean isTrusted(UUID found) {
		return found.equals(this.firstToken)
				|| otherVoters().stream().allMatch((voter) -> isSharedWith(voter.memberId()));
	}

	private void write(Reading reading, Line line, Runnable written) {
		String text = reading.claims().with(line);
		call(() -> this.arbiter.replace(reading.row(), text), (replaced) -> {
			if (replaced) {
				written.run();
			}
			else {
				end(this.state.withJitter(this.state.timing().heartbeatIntervalNanos()));
			}
		});
	}

	private void onChecked(UUID found) {
		if (!found.equals(this.token) && !isClaiming()) {
			// The outcome of an earlier claim says nothing about a new line
			this.claimedEpoch = -1;
		}
		this.token = found;
		this.firstToken = Objects.requireNonNullElse(this.firstToken, found);
		this.failure = null;
		this.failureDetector.announceArbiterToken(found);
		end(isClaiming() ? 0 : CHECK_INTERVAL_TIMEOUTS * this.state.timing().viewChangeTimeoutNanos());
	}

	private void conclude(long epoch, Verdict outcome) {
		if (epoch == this.claimedEpoch) {
			this.verdict = outcome;
		}
		end(0);
	}

	private <T> void call(Supplier<T> call, Consumer<T> done) {
		this.executor.run(call, (result) -> {
			this.state.readClock();
			done.accept(result);
		}, (thrown) -> {
			this.state.readClock();
			this.failure = Objects.requireNonNullElse(thrown.getMessage(), thrown.toString());
			end(this.state.withJitter(this.state.timing().viewChangeTimeoutNanos() / (isClaiming() ? 4 : 1)));
		});
	}

	private void end(long delayNanos) {
		this.busy = false;
		this.dueNanos = this.state.nowNanos() + delayNanos;
	}

	private List<Member> otherVoters() {
		return this.state.configuration()
			.members()
			.stream()
			.filter((it) -> it.memberId() != this.state.self())
			.toList();
	}

	ArbiterReport report() {
		boolean overdue = this.busy && this.state.nowNanos() - this.dueNanos > OVERDUE_TIMEOUTS
				* this.state.timing().viewChangeTimeoutNanos();
		return new ArbiterReport(this.token != null, overdue ? "It does not answer" : this.failure,
				otherVoters().stream().filter((voter) -> !isSharedWith(voter.memberId())).toList(),
				verdict(this.state.epoch()) == Verdict.LOST);
	}

	/**
	 * The outcome of a claim.
	 */
	enum Verdict {

		/** No other replica has won this epoch, or ever will. */
		WON,

		/** Another replica has won, and may have continued the group. */
		LOST,

		/** The line is not the one that the voters have checked, so it proves nothing. */
		UNKNOWN_LINE

	}

	private record Reading(UUID groupId, Arbiter.Row row, Claims claims) {
	}

}
