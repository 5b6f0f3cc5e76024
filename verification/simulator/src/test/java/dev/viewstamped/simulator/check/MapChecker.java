package dev.viewstamped.simulator.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongUnaryOperator;

import dev.viewstamped.CommandFailedException;
import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.CommandRejectedException.Reason;
import dev.viewstamped.UniqueIndexViolationException;
import dev.viewstamped.Viewstamp;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.feature.maintenance.Job;
import dev.viewstamped.internal.feature.maintenance.MaintenanceCommands.RunBatch;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.simulator.check.Progress.Kind;
import dev.viewstamped.simulator.workload.ItemModel;
import dev.viewstamped.simulator.workload.Items;
import dev.viewstamped.simulator.workload.Items.Contents;
import dev.viewstamped.simulator.workload.Items.Index;
import dev.viewstamped.simulator.workload.Items.Item;
import dev.viewstamped.simulator.workload.Items.Pay;
import dev.viewstamped.simulator.workload.Items.Put;
import dev.viewstamped.simulator.workload.Items.Seen;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks indexes, expiry, migrations and idempotency keys in one group. It runs each
 * committed command on an {@link ItemModel}, and compares everything that a command or
 * query saw with the model at the same op-number. All times come from the committed log.
 * <p>
 * An index answers as a scan would, and a unique one never answers while two entries
 * share a value (S21). An entry is visible exactly until its expiry time (S22). A key
 * takes effect once within its retention, and again after it (S23). A migration runs only
 * at an agreed level (S17), and changes each entry once (S24).
 */
public final class MapChecker {

	/** How long an idempotency key is remembered. */
	public static final Duration RETENTION = Duration.ofMillis(500);

	private final LongUnaryOperator timestamps;

	private final Progress progress;

	/** The latest execution for each position, whether or not it will be committed. */
	private final Map<Viewstamp, Execution> executions = new HashMap<>();

	private final TreeMap<Long, ItemModel> models = new TreeMap<>(Map.of(0L, ItemModel.EMPTY));

	/** The latest payment that took effect for each key. */
	private final Map<String, Payment> payments = new HashMap<>();

	/** The payment whose receipt each call is due, by the op-number of the call. */
	private final Map<Long, Payment> receipts = new HashMap<>();

	private final Set<Index> answering = EnumSet.noneOf(Index.class);

	/** For an index that has answered, the op-number of a later write that it missed. */
	private final Map<Index, Long> missed = new EnumMap<>(Index.class);

	/**
	 * Create a checker.
	 * @param timestamps returns the timestamp of a committed op
	 */
	public MapChecker(LongUnaryOperator timestamps, Progress progress) {
		this.timestamps = timestamps;
		this.progress = progress;
	}

	public void executed(Viewstamp viewstamp, Execution execution) {
		this.executions.put(viewstamp, execution);
	}

	/**
	 * Record that a replica applied a command. Only the first one to do so counts.
	 * @param results decodes the result of the given command, or throws its failure
	 */
	public void applied(Viewstamp viewstamp, Function<Object, @Nullable Object> results) {
		long op = viewstamp.opNumber();
		if (op <= this.models.lastKey()) {
			return;
		}
		Execution execution = this.executions.remove(viewstamp);
		if (execution == null) {
			throw new InvariantViolation("S1-NO-PHANTOM", "no primary executed the command at " + viewstamp);
		}
		ItemModel model = latest();
		try {
			model = succeeded(op, execution, Objects.requireNonNull(results.apply(execution.command())));
		}
		catch (VrException ex) {
			failed(op, execution, ex);
		}
		this.models.put(op, model);
	}

	public ItemModel latest() {
		return this.models.lastEntry().getValue();
	}

	private ItemModel succeeded(long op, Execution execution, Object result) {
		Object command = execution.command();
		if (command instanceof RunBatch batch) {
			ranBatch(op, execution, batch.job().kind(), (Integer) result);
			return latest();
		}
		return (command instanceof Pay pay) ? paid(op, pay, (Long) result) : changed(op, execution, (Seen) result);
	}

	private void ranBatch(long op, Execution execution, Job.Kind kind, int entries) {
		boolean agreed = kind != Job.Kind.MIGRATION || execution.agreed().level() >= Items.NEW_LEVEL;
		check(entries == 0 || agreed, "S17-FEATURE-AGREED", "op %d ran too early: %s", op, execution);
		this.progress.count(switch (kind) {
			case EXPIRY -> Kind.EXPIRED_ENTRY_REMOVED;
			case INDEX -> Kind.ENTRY_REINDEXED;
			case MIGRATION -> Kind.ENTRY_MIGRATED;
		}, entries);
	}

	private ItemModel changed(long op, Execution execution, Seen seen) {
		long nanos = this.timestamps.applyAsLong(op);
		List<Integer> keys = latest().visibleAt(nanos).stream().map(Item::key).toList();
		check(seen.keysBefore().equals(keys), "S22-EXPIRY", "the command at op %d saw the keys %s instead of %s", op,
				seen.keysBefore(), keys);
		check(!takesName(op, execution), "S21-UNIQUE", "op %d took the name of another item: %s", op, execution);
		ItemModel next = latest().after(execution.command(), nanos, execution.agreed().level());
		checkIndex(op, Index.TAGS, seen.byTagAfter(), next.visibleAt(nanos));
		for (Index index : this.answering) {
			if (!execution.declared().contains(index) && execution.command() instanceof Put) {
				this.missed.put(index, op);
				this.progress.count(Kind.WRITE_WITHOUT_INDEX, 1);
			}
		}
		return next;
	}

	/**
	 * Return whether a command gives a name a further owner, although its primary
	 * declares the unique index.
	 */
	private boolean takesName(long op, Execution execution) {
		if (execution.declared().contains(Index.NAME) && execution.command() instanceof Put put) {
			List<Integer> owners = latest().owners(put.name(), this.timestamps.applyAsLong(op));
			return !owners.isEmpty() && !owners.contains(put.key());
		}
		return false;
	}

	private ItemModel paid(long op, Pay command, long receipt) {
		long nanos = this.timestamps.applyAsLong(op);
		Payment first = this.payments.get(command.key());
		boolean replay = first != null && nanos - this.timestamps.applyAsLong(first.opNumber()) < RETENTION.toNanos();
		ItemModel next = replay ? latest() : latest().afterPayment();
		Payment expected = (first != null && replay) ? first : new Payment(op, next.payments());
		check(receipt == expected.receipt(), "S23-ONCE-PER-KEY",
				"%s at op %d returned the receipt %d instead of that of %s", command, op, receipt, expected);
		this.payments.put(command.key(), expected);
		this.receipts.put(op, expected);
		if (first != null) {
			this.progress.count(replay ? Kind.CALL_REPLAYED : Kind.EXPIRED_KEY_REUSED, 1);
		}
		return next;
	}

	/**
	 * Check that a failure has a reason. The model stays as it is.
	 */
	private void failed(long op, Execution execution, VrException failure) {
		if (failure instanceof CommandRejectedException rejected && rejected.getReason() == Reason.INDEX_INCOMPLETE) {
			check(execution.declared().contains(Index.NAME) && execution.command() instanceof Put put
					&& put.name() != null, "S21-UNIQUE", "op %d was refused although it needs no index: %s", op,
					execution);
			this.progress.count(Kind.REFUSED_WHILE_INDEXING, 1);
		}
		else if (failure.getCause() instanceof UniqueIndexViolationException) {
			check(takesName(op, execution), "S21-UNIQUE", "op %d was refused a free name: %s", op, execution);
			this.progress.count(Kind.DUPLICATE_REFUSED, 1);
		}
		else {
			check(failure instanceof CommandFailedException failed && failed.getCode().equals("timeout"),
					"NO-HANDLER-FAILURE", "op %d failed with %s: %s", op, failure, execution);
		}
	}

	/**
	 * Check the receipt that a caller received.
	 * @param retry whether an earlier attempt of that caller had an unknown outcome
	 */
	public void received(long op, long receipt, boolean retry) {
		Payment expected = this.receipts.get(op);
		check(expected != null && expected.receipt() == receipt, "S23-ONCE-PER-KEY",
				"the caller of op %d received the receipt %d instead of that of %s", op, receipt, expected);
		this.progress.count(Kind.RETRY_REPLAYED, (retry && Objects.requireNonNull(expected).opNumber() < op) ? 1 : 0);
	}

	/**
	 * Check what a query saw in the state after an op.
	 */
	public void read(long op, Contents seen) {
		ItemModel model = this.models.floorEntry(op).getValue();
		List<Item> expected = (op > 0) ? model.visibleAt(this.timestamps.applyAsLong(op)) : List.of();
		check(seen.items().stream().map((item) -> item.withMigrations(0)).toList().equals(expected), "S22-EXPIRY",
				"a query at op %d saw %s instead of %s", op, seen.items(), expected);
		this.progress.count(Kind.EXPIRED_ENTRY_HIDDEN, seen.stored() - expected.size());
		for (Index index : Index.values()) {
			checkIndex(op, index, seen.keysIn(index), seen.items());
		}
		for (Item item : seen.items()) {
			check(seen.byName() == null || model.owners(item.name(), this.timestamps.applyAsLong(op)).size() <= 1,
					"S21-UNIQUE", "the unique index answers at op %d, but %s has a duplicate in %s", op, item,
					expected);
			int due = (item.level() < Items.NEW_LEVEL) ? 1 : 0;
			check(item.migrations() == due || (item.migrations() == 0 && !seen.migrated()), "S24-MIGRATED-ONCE",
					"a query at op %d saw %s in %s", op, item, seen);
		}
		check(seen.payments() == model.payments(), "S23-ONCE-PER-KEY", "a query at op %d saw %d payments instead of %d",
				op, seen.payments(), model.payments());
	}

	/**
	 * Check that the answer of an index, if it gave one, follows from a scan.
	 */
	private void checkIndex(long op, Index index, @Nullable List<Integer> answer, List<Item> scan) {
		if (answer == null) {
			return;
		}
		SortedMap<Integer, List<Integer>> keysByValue = new TreeMap<>();
		scan.forEach((item) -> item.valuesIn(index)
			.forEach((value) -> keysByValue.computeIfAbsent(value, (absent) -> new ArrayList<>()).add(item.key())));
		check(answer.equals(keysByValue.values().stream().flatMap(List::stream).toList()), "S21-INDEX",
				"the index %s has the keys %s at op %d, but a scan finds %s", index, answer, op, keysByValue);
		this.answering.add(index);
		this.progress.count(Kind.INDEX_READ, 1);
		if (op > this.missed.getOrDefault(index, Long.MAX_VALUE)) {
			this.missed.remove(index);
			this.progress.count(Kind.INDEX_REBUILT, 1);
		}
	}

	/**
	 * A command that a primary executed.
	 *
	 * @param command the command
	 * @param agreed the versions that the group had agreed on
	 * @param declared the indexes of the primary's release
	 */
	public record Execution(Object command, Versions agreed, Set<Index> declared) {

	}

	private record Payment(long opNumber, long receipt) {
	}

}
