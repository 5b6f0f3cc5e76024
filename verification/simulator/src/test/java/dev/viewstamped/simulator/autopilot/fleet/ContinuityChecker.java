package dev.viewstamped.simulator.autopilot.fleet;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import dev.viewstamped.internal.diagnostics.ForcedRecoveryText;
import dev.viewstamped.internal.protocol.replica.report.ForcedRecoveryOutcome;
import dev.viewstamped.simulator.check.Applied;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks one history across all groups that an application has had: its writes, ended
 * sessions, locks and fencing tokens. Only what the product has reported to the operator
 * excuses a loss.
 */
public final class ContinuityChecker {

	/** How far the clocks of two instances differ. */
	private static final long SKEW_MICROS = 200_000;

	private static final int OPEN_SESSIONS = 3;

	private static final Pattern LOWER_TOKENS = Pattern.compile("next (\\d+) s would issue lower");

	private final Fleet fleet;

	private final Map<GroupChecker, Origin> origins = new HashMap<>();

	private final List<Acknowledged> writes = new ArrayList<>();

	private final List<Acknowledged> logins = new ArrayList<>();

	private final List<Acknowledged> logouts = new ArrayList<>();

	private final Map<String, Grant> grants = new HashMap<>();

	/** The time up to which a warning has said that a new group issues lower tokens. */
	private long warnedMicros;

	private @Nullable GroupChecker serving;

	private boolean hasLostWrites;

	ContinuityChecker(Fleet fleet) {
		this.fleet = fleet;
	}

	/**
	 * Record that the founders of a group have reported it as new and empty.
	 */
	void onFormed(GroupChecker group) {
		this.origins.putIfAbsent(group, new Origin(null, true, false));
	}

	/**
	 * Record what a survivor reports about its recovery.
	 */
	void onRecovered(ForcedRecoveryOutcome.Recovered outcome) {
		String text = ForcedRecoveryText.of(outcome);
		this.origins.put(this.fleet.group(outcome.groupId()), new Origin(this.fleet.group(outcome.predecessor()),
				!outcome.complete(), text.contains("have continued as a group of their own")));
		if (!outcome.complete()) {
			this.fleet.note("LOSS_REPORTED");
		}
		Matcher warning = LOWER_TOKENS.matcher(text);
		if (warning.find()) {
			this.warnedMicros = Math.max(this.warnedMicros, nowMicros() + Long.parseLong(warning.group(1)) * 1_000_000);
		}
	}

	void onWrite(GroupChecker group, long opNumber, String command, Instance at) {
		if (group != this.serving && at.group() == group) {
			this.serving = group;
			checkWrites(group);
			if (at.features() != null) {
				checkSessions(group, at.features());
			}
		}
		this.writes.add(new Acknowledged(group, command, opNumber, this.fleet.nowNanos()));
	}

	private void checkWrites(GroupChecker group) {
		for (Acknowledged write : this.writes) {
			Applied kept = group.safety().canon(group.id()).get(write.opNumber());
			if (kept == null || !kept.command().equals(write.subject())) {
				this.hasLostWrites = true;
				check(isLossReported(write.group(), group), "S35-LOSS-REPORTED",
						"the group lacks '%s', and has reported no loss", write.subject());
			}
		}
	}

	private void checkSessions(GroupChecker group, Features features) {
		for (Acknowledged logout : this.logouts) {
			check(logout.group() == group || !features.hasSession(logout.subject()), "S35-SESSION-ENDED",
					"session %s is logged in again", logout.subject());
		}
		for (Acknowledged login : this.logins) {
			check(login.group() == group || features.hasSession(login.subject())
					|| isLossReported(login.group(), group), "S35-LOSS-REPORTED",
					"the group lacks session %s, and has reported no loss", login.subject());
		}
	}

	/**
	 * Return whether the operator was told that one group may lack the writes of another.
	 * A warning about a second successor covers only that successor and its descendants.
	 */
	private boolean isLossReported(GroupChecker from, GroupChecker to) {
		return isReported(from, to,
				(origin) -> origin.reportsLoss() || (origin.warnsOfSibling() && ancestry(from).stream()
					.anyMatch((it) -> predecessor(it) == origin.predecessor() && !ancestry(to).contains(it))));
	}

	/**
	 * Return whether a report separates two groups. If the first has come from the
	 * second, both have served side by side, and the report is that of the first.
	 */
	private boolean isReported(GroupChecker from, GroupChecker to, Predicate<Origin> report) {
		List<GroupChecker> steps = ancestry(to);
		steps.removeAll(ancestry(from));
		if (steps.isEmpty()) {
			steps = ancestry(from);
			steps.removeAll(ancestry(to));
		}
		return steps.stream().map(this.origins::get).filter(Objects::nonNull).anyMatch(report);
	}

	/**
	 * Return a group, followed by its predecessors.
	 */
	public List<GroupChecker> ancestry(GroupChecker group) {
		List<GroupChecker> ancestry = new ArrayList<>();
		for (GroupChecker it = group; it != null; it = predecessor(it)) {
			ancestry.add(it);
		}
		return ancestry;
	}

	private @Nullable GroupChecker predecessor(GroupChecker group) {
		Origin origin = this.origins.get(group);
		return (origin != null) ? origin.predecessor() : null;
	}

	void onLogin(GroupChecker group, String session) {
		this.logins.add(new Acknowledged(group, session, 0, this.fleet.nowNanos()));
	}

	/**
	 * Return the oldest session once enough are open, and expect it no longer.
	 */
	@Nullable Acknowledged sessionToEnd() {
		return (this.logins.size() >= OPEN_SESSIONS) ? this.logins.remove(0) : null;
	}

	/**
	 * Record a logout, unless it has reached a group that never had the session.
	 */
	void onLogout(GroupChecker group, Acknowledged login) {
		if (ancestry(group).contains(login.group())) {
			this.logouts.add(new Acknowledged(group, login.subject(), 0, this.fleet.nowNanos()));
		}
	}

	/**
	 * Return whether an instance has any of the sessions that have not been ended.
	 */
	public boolean isAnyoneLoggedIn(Instance at, GroupChecker since) {
		Features features = Objects.requireNonNull(at.features());
		return this.logins.stream().anyMatch((it) -> it.group() == since && features.hasSession(it.subject()));
	}

	/**
	 * Check a grant against the one before.
	 * @param held whether the holder still believes that it has the lock
	 */
	void onGrant(GroupChecker group, String lock, long token, BooleanSupplier held) {
		check(token <= Math.max(nowMicros(), this.warnedMicros) + SKEW_MICROS, "S35-FENCING",
				"token %d is %d s ahead, so a new group would issue lower ones without a warning", token,
				(token - nowMicros()) / 1_000_000);
		Grant before = this.grants.put(lock, new Grant(group, token, held));
		if (before == null) {
			return;
		}
		boolean related = ancestry(group).contains(before.group());
		boolean warned = !related && before.token() > nowMicros() + SKEW_MICROS;
		boolean sideBySide = before.group() != group && before.group().hasServedBeside(group);
		check(token > before.token() || warned || sideBySide, "S35-FENCING", "'%s' has token %d after token %d", lock,
				token, before.token());
		check(!before.held().getAsBoolean() || sideBySide, "S35-ONE-HOLDER",
				"'%s' is granted with token %d while token %d is held", lock, token, before.token());
	}

	List<Acknowledged> writes() {
		return this.writes;
	}

	/**
	 * Return whether a group has served without a write that had been acknowledged.
	 */
	public boolean hasLostWrites() {
		return this.hasLostWrites;
	}

	/**
	 * Return whether the latest group that has served has begun without the state of an
	 * earlier one.
	 */
	public boolean hasLostState() {
		GroupChecker latest = this.serving;
		return latest != null && !ancestry(latest).contains(this.writes.get(0).group());
	}

	private long nowMicros() {
		return this.fleet.wallClockNanos() / 1000;
	}

	/**
	 * What the product has reported about the start of a group.
	 *
	 * @param predecessor the group that it has replaced in a recovery, if any
	 * @param reportsLoss whether it may lack acknowledged writes
	 * @param warnsOfSibling whether it may lack those of its predecessor's other
	 * successor
	 */
	private record Origin(@Nullable GroupChecker predecessor, boolean reportsLoss, boolean warnsOfSibling) {
	}

	/**
	 * A write, a login or a logout, and the group that has acknowledged it.
	 */
	record Acknowledged(GroupChecker group, String subject, long opNumber, long nanos) {
	}

	private record Grant(GroupChecker group, long token, BooleanSupplier held) {
	}

}
