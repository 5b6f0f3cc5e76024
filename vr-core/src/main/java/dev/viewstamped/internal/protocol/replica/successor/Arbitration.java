package dev.viewstamped.internal.protocol.replica.successor;

import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.message.ArbiterCheck;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.replica.core.ReplicaState;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.report.ArbiterReport;
import dev.viewstamped.internal.protocol.replica.successor.Claims.Line;
import dev.viewstamped.internal.spi.arbiter.Arbiter;
import org.jspecify.annotations.Nullable;

/**
 * A replica's use of the {@link Arbiter}, in the background and one call at a time.
 * <p>
 * A periodic check rewrites the group's line, and announces what it wrote to the other
 * replicas. A claim asks for the sole right to continue the group from one epoch. Once
 * sent, it is repeated until its outcome is known, even if the quorum returns, because a
 * claim that was written blocks everyone else in that epoch.
 * <p>
 * Every outcome rests on a confirmed write. A read may show a write that the database has
 * not yet replicated, and that its failover will forget.
 */
final class Arbitration {

	private static final int CHECK_INTERVAL_TIMEOUTS = 30;

	/** How many view-change timeouts a call may take before it is reported. */
	private static final int OVERDUE_TIMEOUTS = 10;

	private final ReplicaState state;

	private final Arbiter arbiter;

	private final BackgroundExecutor executor;

	private final UUID claimant;

	/** The token at the first check of this incarnation. */
	private @Nullable UUID firstToken;

	private @Nullable ArbiterCheck latest;

	private @Nullable String failure;

	private long claimedEpoch = -1;

	/** The outcome for that epoch, or {@code null} while it is not known. */
	private @Nullable Verdict verdict;

	/** Whether the claim for that epoch may have been written. */
	private boolean sent;

	private boolean busy;

	/** When the current exchange has started, or else when the next one is due. */
	private long dueNanos;

	Arbitration(ReplicaState state, Arbiter arbiter, BackgroundExecutor executor) {
		this.state = state;
		this.arbiter = arbiter;
		this.executor = executor;
		this.claimant = state.randomId();
		this.dueNanos = state.nowNanos();
	}

	/**
	 * Return whether another replica and this one have both read the same line.
	 */
	boolean isSharedWith(int memberId) {
		ArbiterCheck check = this.state.reported().arbiterCheck(memberId);
		return check != null && hasChecked(check.token());
	}

	private boolean hasChecked(UUID token) {
		return this.latest != null && this.latest.token().equals(token);
	}

	/**
	 * Return whether another replica has read the same line as this one, or a line that
	 * this one's first check may still find.
	 */
	boolean mayBeSharedWith(int memberId) {
		return isSharedWith(memberId) || (!hasAnnouncedToken() && this.state.reported().arbiterCheck(memberId) != null);
	}

	/**
	 * Return whether another replica may rely on this one to use the arbiter.
	 */
	boolean hasAnnouncedToken() {
		return this.latest != null;
	}

	/**
	 * Start to claim an epoch, unless that has been done.
	 */
	void claim(long epoch) {
		if (epoch != this.claimedEpoch) {
			this.claimedEpoch = epoch;
			this.sent = false;
			// Without a check, there is no telling whether the others use this arbiter
			this.verdict = hasAnnouncedToken() ? null : Verdict.UNKNOWN_LINE;
			this.dueNanos = this.busy ? this.dueNanos : this.state.nowNanos();
		}
	}

	/**
	 * Give up a claim that is neither won nor lost, unless it may have been written.
	 */
	void withdraw() {
		if ((this.verdict == null && !this.sent) || this.verdict == Verdict.UNKNOWN_LINE) {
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
			List<ArbiterCheck> earlier = confirmedChecks();
			call(() -> {
				Arbiter.Row row = this.arbiter.read();
				return new Reading(groupId, row, Claims.parse(row.text()), earlier);
			}, this::onRead);
		}
	}

	private List<ArbiterCheck> confirmedChecks() {
		return Stream
			.concat(Stream.ofNullable(this.latest),
					otherVoters().stream()
						.flatMap((voter) -> Stream.ofNullable(this.state.reported().arbiterCheck(voter.memberId()))))
			.toList();
	}

	private void onRead(Reading reading) {
		Line line = Objects.requireNonNullElseGet(reading.claims().find(reading.groupId()),
				() -> Line.unclaimed(reading.groupId(), this.state.randomId()));
		long epoch = this.claimedEpoch;
		if (reading.earlierChecks().stream().anyMatch(line::lacks)) {
			// A new token tells this copy of the arbiter from the other for good
			check(reading, line, this.state.randomId());
		}
		else if (!isClaiming()) {
			check(reading, line, line.token());
		}
		else if (!hasChecked(line.token()) || !isTrusted(line.token())) {
			conclude(epoch, Verdict.UNKNOWN_LINE);
		}
		else {
			Line own = line.claimedBy(this.claimant, epoch);
			Line first = (line.epoch() >= epoch) ? line : own;
			this.sent = true;
			write(reading, first, () -> conclude(epoch, first.equals(own) ? Verdict.WON : Verdict.LOST));
		}
	}

	private void check(Reading reading, Line line, UUID token) {
		Line checked = line.checked(token, this.state.randomId().getLeastSignificantBits());
		write(reading, checked, () -> onChecked(new ArbiterCheck(token, checked.stamp())));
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

	private void onChecked(ArbiterCheck check) {
		if (!hasChecked(check.token()) && !isClaiming()) {
			// The outcome of an earlier claim says nothing about a new line
			this.claimedEpoch = -1;
		}
		this.latest = check;
		this.firstToken = Objects.requireNonNullElse(this.firstToken, check.token());
		this.failure = null;
		this.state.reported().announceArbiterCheck(check);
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
		return new ArbiterReport(hasAnnouncedToken(), overdue ? "It does not answer" : this.failure,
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

	private record Reading(UUID groupId, Arbiter.Row row, Claims claims, List<ArbiterCheck> earlierChecks) {
	}

}
