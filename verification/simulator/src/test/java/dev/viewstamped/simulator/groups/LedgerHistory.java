package dev.viewstamped.simulator.groups;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.groups.Ledger.Contents;
import dev.viewstamped.simulator.groups.Ledger.Details;
import dev.viewstamped.simulator.groups.Ledger.Seen;
import dev.viewstamped.simulator.history.ListCall;
import dev.viewstamped.simulator.history.ListCall.Append;
import dev.viewstamped.simulator.history.ListCall.Outcome;
import dev.viewstamped.simulator.history.ListCall.Read;
import dev.viewstamped.simulator.history.ListCall.Step;
import dev.viewstamped.simulator.history.SerializabilityChecker;
import org.jspecify.annotations.Nullable;

/**
 * Records and checks what the callers of the {@link Ledger} see.
 * <p>
 * The rows, the index and the notes of a partition must be those that its list implies,
 * and {@code queryAll} must read each partition once, also in pages.
 */
final class LedgerHistory {

	/** The begin of a read that may be arbitrarily stale. */
	static final long ANY_TIME = Long.MIN_VALUE;

	private final LongSupplier nanoTime;

	private final Map<Integer, Write> writes = new LinkedHashMap<>();

	private final List<ListCall> reads = new ArrayList<>();

	private final ExpiryHistory expiry = new ExpiryHistory();

	/** When a write to each list was first acknowledged. */
	private final Map<String, Long> createdNanos = new TreeMap<>();

	LedgerHistory(LongSupplier nanoTime) {
		this.nanoTime = nanoTime;
	}

	/**
	 * Record that a token may be appended from now on. Its outcome is unknown so far.
	 */
	void began(int token, List<String> lists) {
		this.writes.put(token, new Write(token, lists, this.nanoTime.getAsLong()));
	}

	/**
	 * Return the lists to which a token is appended.
	 */
	List<String> listsOf(int token) {
		return write(token).lists;
	}

	/**
	 * Record a result. Calls with an idempotency key may get it repeatedly.
	 */
	void succeeded(int token, Seen seen) {
		Write write = write(token);
		if (write.seen != null) {
			InvariantViolation.check(write.seen.equals(seen), "S23-ONCE-PER-KEY",
					"two calls with the key of token %d returned %s and %s", token, write.seen, seen);
			return;
		}
		seen.contents().forEach(LedgerHistory::checkDetails);
		write.outcome = Outcome.SUCCEEDED;
		write.endNanos = this.nanoTime.getAsLong();
		write.seen = seen;
		seen.contents()
			.forEach((contents) -> this.expiry.add("token " + token, write.beginNanos, write.endNanos, contents,
					write.lists.contains(contents.key())));
		write.lists.forEach((list) -> this.createdNanos.putIfAbsent(list, write.endNanos));
	}

	void failed(int token) {
		write(token).outcome = Outcome.FAILED;
	}

	/**
	 * Record a query that has just returned.
	 */
	void read(String name, long beginNanos, List<Contents> contents) {
		contents.forEach(LedgerHistory::checkDetails);
		contents.forEach((each) -> this.expiry.add(name, beginNanos, this.nanoTime.getAsLong(), each, false));
		this.reads.add(new ListCall(name, beginNanos, this.nanoTime.getAsLong(), Outcome.SUCCEEDED, steps(contents)));
	}

	/**
	 * Record the parts of a {@code queryAll}, which reads each partition at its own time.
	 */
	void scanned(String name, long beginNanos, List<Seen> parts) {
		Set<String> found = new HashSet<>();
		for (Seen part : parts) {
			for (Contents contents : part.contents()) {
				InvariantViolation.check(found.add(contents.key()), "S20-SCAN", "%s read %s twice", name,
						contents.key());
				read(name, beginNanos, List.of(contents));
			}
		}
		this.createdNanos.forEach((key, nanos) -> InvariantViolation.check(
				nanos >= beginNanos || found.contains(key) || key.equals(Ledger.GLOBAL), "S20-SCAN", "%s missed %s",
				name, key));
	}

	static void checkDetails(Contents contents) {
		Details details = contents.details();
		if (details != null) {
			Details expected = Details.after(contents.tokens());
			InvariantViolation.check(details.equals(expected), "S20-PARTITION", "%s has the list %s, so %s, but has %s",
					contents.key(), contents.tokens(), expected, details);
		}
	}

	void check() {
		List<ListCall> calls = new ArrayList<>(this.reads);
		for (Write write : this.writes.values()) {
			List<Step> steps = steps((write.seen != null) ? write.seen.contents() : List.of());
			write.lists.forEach((list) -> steps.add(new Append(list, Integer.toString(write.token))));
			calls.add(new ListCall("token " + write.token, write.beginNanos, write.endNanos, write.outcome, steps));
		}
		SerializabilityChecker.check(calls);
		this.expiry.check();
	}

	private static List<Step> steps(List<Contents> contents) {
		List<Step> steps = new ArrayList<>();
		contents
			.forEach((read) -> steps.add(new Read(read.key(), read.tokens().stream().map(String::valueOf).toList())));
		return steps;
	}

	private Write write(int token) {
		return Objects.requireNonNull(this.writes.get(token));
	}

	private static final class Write {

		private final int token;

		private final List<String> lists;

		private final long beginNanos;

		private long endNanos;

		private Outcome outcome = Outcome.UNKNOWN;

		private @Nullable Seen seen;

		Write(int token, List<String> lists, long beginNanos) {
			this.token = token;
			this.lists = lists;
			this.beginNanos = beginNanos;
		}

	}

}
