package dev.viewstamped.simulator.history;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.simulator.check.Applied;
import dev.viewstamped.simulator.check.CanonicalLog;
import dev.viewstamped.simulator.check.StateChecker;
import dev.viewstamped.simulator.history.Invocation.Outcome;
import dev.viewstamped.simulator.history.SeenOpNumbers.AnyClient;
import dev.viewstamped.simulator.history.SeenOpNumbers.Observer;
import dev.viewstamped.simulator.history.SeenOpNumbers.Reader;
import dev.viewstamped.simulator.history.SeenOpNumbers.Source;
import dev.viewstamped.simulator.history.SeenOpNumbers.Writer;
import dev.viewstamped.simulator.workload.RecordingStateMachine;
import dev.viewstamped.simulator.workload.SimulatedHandler;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks the history that the clients observe. The canonical log serves as the witness:
 * it must respect real-time order, and replaying it must produce every response.
 * <p>
 * A command takes effect at most once, and a refused one never (S10). A causal read sees
 * at least its token's state and all that its client has written or read, and the stale
 * reads of one process never go back in time (S13).
 */
public final class HistoryChecker implements StateChecker.Listener {

	private static final AnyClient ANYBODY = new AnyClient();

	private final Function<UUID, CanonicalLog> canons;

	private final Map<String, Invocation> commands = new HashMap<>();

	private final SeenOpNumbers seen = new SeenOpNumbers();

	private final @Nullable HistorySample sample;

	private final Map<Outcome, Integer> commandOutcomes = new EnumMap<>(Outcome.class);

	private final Map<Outcome, Integer> readOutcomes = new EnumMap<>(Outcome.class);

	/**
	 * Create a checker.
	 * @param canons the canonical log of each group
	 * @param sample collects calls for a linearizability search that does not use the
	 * log, or {@code null}
	 */
	public HistoryChecker(Function<UUID, CanonicalLog> canons, @Nullable HistorySample sample) {
		this.canons = canons;
		this.sample = sample;
	}

	/**
	 * Record that a client made a call.
	 * @param client the client number
	 * @param text the command or query; commands must be unique
	 * @param consistency the read consistency, or {@code null} for a command
	 * @param afterOpNumber for a causal read, the op-number that must be visible
	 */
	public Invocation invoke(int client, String text, @Nullable Consistency consistency, long afterOpNumber) {
		Invocation invocation = new Invocation(client, text, consistency, afterOpNumber,
				this.seen.only((observer) -> concerns(client, consistency, observer)));
		if (consistency == null && this.commands.put(text, invocation) != null) {
			throw new IllegalArgumentException("Command '" + text + "' was used before");
		}
		count(invocation, Outcome.PENDING, 1);
		if (this.sample != null) {
			this.sample.invoked(invocation);
		}
		return invocation;
	}

	@Override
	public void committed(UUID groupId, Applied applied) {
		Invocation invocation = this.commands.get(applied.command());
		check(invocation != null, "S1-NO-PHANTOM", "no client requested %s", applied);
		if (invocation == null) {
			return;
		}
		check(invocation.outcome() != Outcome.DID_NOT_HAPPEN, "S10-DID-NOT-HAPPEN",
				"%s was reported as not applied, but was committed as %s", invocation, applied);
		check(RecordingStateMachine.isAcceptable(applied.command()), "S10-REFUSED",
				"%s should have been rejected, but was committed as %s", invocation, applied);
		long before = invocation.before().by(ANYBODY, groupId);
		check(applied.opNumber() > before, "S13-REAL-TIME",
				"%s was invoked after the effect of op %d had been seen, but was committed as %s", invocation, before,
				applied);
		invocation.committed(applied.opNumber());
	}

	/**
	 * Record that a command was acknowledged.
	 * @param invocation the call
	 * @param groupId the group
	 * @param viewstamp the viewstamp of the command's log entry
	 * @param result the result
	 */
	public void acknowledged(Invocation invocation, UUID groupId, Viewstamp viewstamp, String result) {
		complete(invocation, Outcome.OK);
		Applied applied = this.canons.apply(groupId).get(viewstamp.opNumber());
		check(applied != null && applied.command().equals(invocation.text()), "S2-ACKNOWLEDGED",
				"%s was acknowledged as %s, but that position holds %s", invocation, viewstamp, applied);
		check(applied != null && applied.viewstamp().equals(viewstamp), "S2-ACKNOWLEDGED",
				"%s was acknowledged as %s, but was committed as %s", invocation, viewstamp, applied);
		check(applied != null && applied.result().equals(result), "S10-REPLY",
				"%s returned '%s', but was committed as %s", invocation, result, applied);
		this.seen.see(ANYBODY, groupId, viewstamp.opNumber());
		this.seen.see(new Writer(invocation.client()), groupId, viewstamp.opNumber());
		if (this.sample != null) {
			this.sample.completed(invocation, groupId, SimulatedHandler.withoutToken(result));
		}
	}

	/**
	 * Record the result of a query.
	 * @param invocation the call
	 * @param source the process that served the query
	 * @param groupId the group
	 * @param opNumber the op-number of the state that was read
	 * @param result the result
	 */
	public void queryCompleted(Invocation invocation, Source source, UUID groupId, long opNumber, String result) {
		complete(invocation, Outcome.OK);
		CanonicalLog canon = this.canons.apply(groupId);
		check(opNumber <= canon.maxAppliedNumber(), "S13-READ-COMMITTED",
				"%s was served at op %d, but only op %d has been applied", invocation, opNumber,
				canon.maxAppliedNumber());
		String expected = canon.valueAt(invocation.text().substring("get ".length()), opNumber);
		check(expected.equals(result), "S13-READ-VALUE", "%s returned '%s' at op %d, but the value there is '%s'",
				invocation, result, opNumber, expected);
		SeenOpNumbers before = invocation.before();
		if (invocation.consistency() == Consistency.STALE) {
			check(opNumber >= before.by(source, groupId), "S13-STALE-MONOTONE",
					"%s was served at op %d by %s, which had already served op %d", invocation, opNumber, source,
					before.by(source, groupId));
			this.seen.see(source, groupId, opNumber);
		}
		else if (invocation.consistency() == Consistency.CAUSAL) {
			checkCausal(invocation, groupId, opNumber);
		}
		else {
			long seenBefore = before.by(ANYBODY, groupId);
			check(canon.floor(opNumber) >= canon.floor(seenBefore), "S13-LINEARIZABLE-READ",
					"%s was served at op %d, but op %d had been seen before it was invoked", invocation, opNumber,
					seenBefore);
			this.seen.see(ANYBODY, groupId, opNumber);
		}
		this.seen.see(new Reader(invocation.client()), groupId, opNumber);
		if (this.sample != null) {
			this.sample.completed(invocation, groupId, result);
		}
	}

	/**
	 * Check that a causal read sees the state that its token identifies. A client that
	 * always passes its latest token must also see its own writes and everything that it
	 * read before.
	 */
	private static void checkCausal(Invocation invocation, UUID groupId, long opNumber) {
		int client = invocation.client();
		check(opNumber >= invocation.afterOpNumber(), "S13-CAUSAL-READ", "%s was served at op %d, but required op %d",
				invocation, opNumber, invocation.afterOpNumber());
		long written = invocation.before().by(new Writer(client), groupId);
		check(opNumber >= written, "S13-READ-YOUR-WRITES", "%s was served at op %d, but client %d had written op %d",
				invocation, opNumber, client, written);
		long read = invocation.before().by(new Reader(client), groupId);
		check(opNumber >= read, "S13-MONOTONE-READS", "%s was served at op %d, but client %d had read op %d",
				invocation, opNumber, client, read);
	}

	private static boolean concerns(int client, @Nullable Consistency consistency, Observer observer) {
		if (consistency == Consistency.STALE) {
			return observer instanceof Source;
		}
		if (consistency == Consistency.CAUSAL) {
			return observer.equals(new Writer(client)) || observer.equals(new Reader(client));
		}
		return observer.equals(ANYBODY);
	}

	/**
	 * Record that a client was notified that its command or query was not executed.
	 * @param invocation the call
	 */
	public void didNotHappen(Invocation invocation) {
		complete(invocation, Outcome.DID_NOT_HAPPEN);
		check(invocation.committedAt() == 0, "S10-DID-NOT-HAPPEN",
				"%s was reported as not applied, but was committed at op %d", invocation, invocation.committedAt());
	}

	/**
	 * Record that a client was notified that the outcome of its command is unknown.
	 * @param invocation the call
	 */
	public void unknown(Invocation invocation) {
		complete(invocation, Outcome.UNKNOWN);
	}

	public int pending() {
		return commands(Outcome.PENDING) + reads(Outcome.PENDING);
	}

	public int commands(Outcome outcome) {
		return this.commandOutcomes.getOrDefault(outcome, 0);
	}

	public int reads(Outcome outcome) {
		return this.readOutcomes.getOrDefault(outcome, 0);
	}

	private void complete(Invocation invocation, Outcome outcome) {
		check(invocation.outcome() == Outcome.PENDING, "S10-ONE-ANSWER", "%s completed a second time: %s", invocation,
				outcome);
		count(invocation, Outcome.PENDING, -1);
		invocation.complete(outcome);
		count(invocation, outcome, 1);
	}

	private void count(Invocation invocation, Outcome outcome, int change) {
		((invocation.consistency() != null) ? this.readOutcomes : this.commandOutcomes).merge(outcome, change,
				Integer::sum);
	}

}
