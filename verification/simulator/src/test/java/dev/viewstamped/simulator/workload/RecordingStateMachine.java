package dev.viewstamped.simulator.workload;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.CallClassifier;
import dev.viewstamped.internal.protocol.state.CheckpointAssembly;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.protocol.state.PageTree;
import dev.viewstamped.internal.protocol.state.ReadSnapshot;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.SnapshotParts;
import dev.viewstamped.internal.protocol.state.SpeculativeState;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.StateSize;
import dev.viewstamped.internal.protocol.state.Tree;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.simulator.SimulatorOptions;
import dev.viewstamped.simulator.check.Applied;
import dev.viewstamped.simulator.check.AppliedHistory;
import dev.viewstamped.simulator.check.InvariantViolation;
import dev.viewstamped.simulator.check.Progress;
import dev.viewstamped.simulator.check.RestoredState;
import dev.viewstamped.simulator.history.Value;
import dev.viewstamped.simulator.process.SimulatedBackground;
import org.jspecify.annotations.Nullable;

/**
 * A small service built on replicated maps that records everything applied to it. The
 * commands are {@code put key value}, {@code append key value} and {@code change key
 * expectedVersion value}, and the query is {@code get key}. Each result contains the
 * state before and after, which reveals a command that was executed on the wrong state.
 * <p>
 * As in a real application, the primary executes a command and the log entry carries its
 * changes. Some commands run off the event loop.
 * <p>
 * It checks that a command executes on the applied state plus the rest of the log (S16),
 * that the reported size matches the entries, and that no command grows the state beyond
 * the quota (S20).
 */
public final class RecordingStateMachine implements StateMachine, CallClassifier {

	private boolean expendable;

	/** The kind of command that nobody waits for, like the release of a lock. */
	public static final String UNAWAITED = "unawaited";

	private static final int OFF_LOOP_INTERVAL = 3;

	static final String SLOW = "ms-";

	private final SimulatedSweeper sweeper = new SimulatedSweeper();

	private final StateMaps maps = new StateMaps(StateLayout.UNDIVIDED, this.sweeper.oldPages());

	private final SpeculativeState speculativeState = new SpeculativeState(this.maps);

	private Runnable entryListener = () -> {
	};

	private final Ballast writes;

	private final boolean detachesQueries;

	private final boolean detachesCommands;

	private boolean awaited = true;

	private final RandomGenerator tokens;

	private final List<Applied> applied = new ArrayList<>();

	private StateDigest digest = new StateDigest();

	private RestoredState restored = RestoredState.NOTHING;

	private Supplier<List<Entry>> unapplied = List::of;

	private Consumer<Progress.Kind> counter = (kind) -> {
	};

	private IntConsumer levels = (level) -> {
	};

	private @Nullable Running running;

	private boolean broken;

	private boolean mayBlockLoop;

	private long largestQuotaBytes = Long.MAX_VALUE;

	/** The size of the applied state, counted independently of the pages. */
	private long countedBytes;

	private long detachable;

	private long changes;

	/**
	 * Create a service that writes no ballast and does all its work on the event loop.
	 */
	public RecordingStateMachine() {
		this(Ballast.NONE);
	}

	/**
	 * Create a service that does all its work on the event loop.
	 * @param writes the additional data that each command writes
	 */
	public RecordingStateMachine(Ballast writes) {
		this(writes, false, false, new SplittableRandom(0));
	}

	/**
	 * Create a service.
	 * @param writes the additional data that each command writes
	 * @param detachesQueries whether every second query is evaluated off the event loop
	 * @param detachesCommands whether some commands run off the event loop, and some are
	 * not awaited
	 * @param tokens generates a token for each execution
	 */
	public RecordingStateMachine(Ballast writes, boolean detachesQueries, boolean detachesCommands,
			RandomGenerator tokens) {
		this.writes = writes;
		this.detachesQueries = detachesQueries;
		this.detachesCommands = detachesCommands;
		this.tokens = tokens;
	}

	/**
	 * Set the source of the unapplied log entries, which are used to verify the
	 * speculative state.
	 * @param entries supplies the entries
	 */
	public void checkSpeculativeStateWith(Supplier<List<Entry>> entries) {
		this.unapplied = entries;
	}

	/**
	 * Register a callback that checks the application level that each command sees.
	 */
	public void checkLevelWith(IntConsumer levels) {
		this.levels = levels;
	}

	/**
	 * Set the quota that no command may exceed, whichever member is the primary.
	 */
	public void checkQuotaWith(long bytes) {
		this.largestQuotaBytes = bytes;
	}

	/** Stand in for an application that has no data of its own, or that has some. */
	public void setExpendable(boolean expendable) {
		this.expendable = expendable;
	}

	@Override
	public boolean isExpendable() {
		return this.expendable;
	}

	@Override
	public StateQuota quota(long quotaBytes) {
		return new StateQuota(quotaBytes, StateLayout.UNDIVIDED, this.maps.size());
	}

	/**
	 * Register a callback that counts what happens to commands.
	 */
	public void countWith(Consumer<Progress.Kind> counter) {
		this.counter = counter;
	}

	public void afterEachEntry(Runnable listener) {
		this.entryListener = listener;
	}

	@Override
	public void reached(long timestampNanos, Versions versions) {
		this.entryListener.run();
	}

	@Override
	public Snapshot snapshot() {
		return this.maps.snapshot();
	}

	public SimulatedSweeper sweeper() {
		return this.sweeper;
	}

	@Override
	public OldPages oldPages() {
		return this.maps.oldPages();
	}

	@Override
	public void prepareFor(byte[] payload) {
		this.maps.prepareFor(payload);
	}

	@Override
	public void fetched(@Nullable CheckpointAssembly assembly) {
		this.maps.onFetched(assembly);
	}

	@Override
	public void restore(long opNumber, Snapshot snapshot) {
		this.maps.restore(snapshot);
		this.speculativeState.forget();
		this.changes++;
		this.applied.clear();
		this.digest = new StateDigest();
		this.countedBytes = 0;
		byte[] recovery = snapshot.map(StateLayout.RECOVERY).get(new byte[0]);
		if (recovery != null) {
			this.countedBytes += StateSize.ENTRY_OVERHEAD_BYTES + recovery.length;
		}
		count(snapshot.map(SimulatedHandler.VALUES), Value::decode);
		count(snapshot.map(SimulatedHandler.BALLAST), SimulatedHandler::text);
		byte[] known = snapshot.map(SimulatedHandler.HISTORY).get(SimulatedHandler.DIGEST);
		if (known != null) {
			this.digest.setHistory(SimulatedHandler.number(known));
		}
		this.restored = new RestoredState(this.restored.count() + 1, appliedNumber(), this.digest.history(),
				this.digest.contents());
	}

	private void count(PageTree entries, Function<byte[], Object> decoder) {
		Cursor cursor = entries.cursor(null, null);
		while (cursor.next()) {
			changed(SimulatedHandler.text(cursor.key()), null, decoder.apply(cursor.value()));
		}
	}

	private long appliedNumber() {
		return SimulatedHandler
			.number(this.maps.map(SimulatedHandler.HISTORY).entries().get(SimulatedHandler.OP_NUMBER));
	}

	@Override
	public CallClassifier calls() {
		return this;
	}

	@Override
	public boolean hasCommandHandler(byte[] command) {
		return isKnown(text(command));
	}

	/**
	 * Return whether a command may be appended to the log: the state machine knows it,
	 * and it is not too large.
	 */
	public static boolean isAcceptable(String command) {
		return isKnown(command) && bytes(command).length <= SimulatorOptions.MAX_COMMAND_BYTES;
	}

	private static boolean isKnown(String command) {
		return command.startsWith("put ") || command.startsWith("append ") || command.startsWith("change ");
	}

	/**
	 * Make every subsequent attempt to apply an entry throw an exception.
	 */
	public void breakDown() {
		this.broken = true;
	}

	@Override
	public HandlerResult execute(Invocation invocation, byte[] command) {
		checkSpeculativeState();
		this.levels.accept(invocation.versions().level());
		this.mayBlockLoop = invocation.mayBlockLoop();
		Function<String, Tree> state = this.speculativeState.snapshot();
		SimulatedHandler handler = new SimulatedHandler(state, invocation, this.writes, this.tokens.nextLong(1L << 40),
				this.speculativeState.size());
		String text = text(command);
		this.awaited = !kind(command).equals(UNAWAITED) && !(this.detachesCommands && text.hashCode() % 3 == 0);
		long slowNanos = slowNanos(text);
		if (slowNanos == 0 && (!this.detachesCommands || this.detachable++ % OFF_LOOP_INTERVAL != 0)) {
			return HandlerResult.of(handler.execute(text));
		}
		this.counter.accept(Progress.Kind.COMMAND_OFF_THE_LOOP);
		this.running = new Running(handler, text);
		return HandlerResult.deferred(new SimulatedBackground.Slow<>(slowNanos, () -> handler.execute(text)));
	}

	/**
	 * Return whether the handler of the latest command was allowed on the event loop.
	 */
	public boolean mayBlockLoop() {
		return this.mayBlockLoop;
	}

	/**
	 * Return how long the handler of a command takes. The value of a slow one starts with
	 * that time, as in {@code put k0 50ms-kind-c7}.
	 */
	private static long slowNanos(String command) {
		int end = command.indexOf(SLOW);
		return (end < 0) ? 0 : 1_000_000 * Long.parseLong(command.substring(command.lastIndexOf(' ') + 1, end));
	}

	/**
	 * Return the kind of a command. All that name none are of the same kind.
	 */
	static String kind(byte[] command) {
		String text = text(command);
		int start = text.indexOf(SLOW);
		return (start < 0) ? "plain" : text.substring(start + SLOW.length(), text.lastIndexOf('-'));
	}

	@Override
	public String nameOf(byte[] call) {
		return kind(call);
	}

	@Override
	public boolean isEssential(String kind) {
		return kind.equals("essential");
	}

	@Override
	public boolean isUrgent(String kind) {
		return kind.equals("urgent");
	}

	@Override
	public byte[] abort() {
		Running aborted = Objects.requireNonNull(this.running, "No command is running");
		this.running = null;
		this.counter.accept(Progress.Kind.COMMAND_ABORTED);
		return aborted.handler.abort(aborted.command);
	}

	@Override
	public boolean isAwaited() {
		return this.awaited;
	}

	@Override
	public void appended(long opNumber, byte[] payload) {
		this.speculativeState.appended(opNumber, payload);
	}

	@Override
	public void forgetAppended() {
		this.speculativeState.forget();
	}

	/**
	 * Check that the speculative state equals the applied state plus the unapplied
	 * entries, by rebuilding it from scratch.
	 */
	private void checkSpeculativeState() {
		StateMaps expected = new StateMaps();
		expected.restore(SnapshotParts.of(this.maps.forReads()));
		this.unapplied.get().forEach((entry) -> WriteSet.decode(entry.payload()).applyTo(expected));
		for (String map : List.of(SimulatedHandler.VALUES, SimulatedHandler.HISTORY)) {
			Cursor actual = this.speculativeState.entries(map).cursor(null, null);
			Cursor wanted = expected.map(map).entries().cursor(null, null);
			boolean more = true;
			while (more) {
				more = wanted.next();
				boolean same = actual.next() == more && (!more || (text(actual.key()).equals(text(wanted.key()))
						&& Arrays.equals(actual.value(), wanted.value())));
				InvariantViolation.check(same, "S16-HEAD",
						"a command executed on a state that does not match the log, in map '%s'", map);
			}
		}
	}

	@Override
	public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
		if (this.broken) {
			throw new IllegalStateException("broken");
		}
		String key = WriteSet.decode(payload).command().split(" ")[1];
		Value before = value(key);
		List<String> ballastKeys = new ArrayList<>();
		this.writes.write(viewstamp.opNumber(), timestampNanos, (ballast, text) -> ballastKeys.add(ballast));
		List<String> ballast = ballastKeys.stream().distinct().toList();
		List<@Nullable String> ballastBefore = ballast.stream().map(this::ballast).toList();
		long bytesBefore = this.countedBytes;
		WriteSet call = this.speculativeState.apply(viewstamp.opNumber(), payload);
		changed(key, before, value(key));
		for (int i = 0; i < ballast.size(); i++) {
			changed(ballast.get(i), ballastBefore.get(i), ballast(ballast.get(i)));
		}
		this.digest.setHistory(SimulatedHandler
			.number(this.maps.map(SimulatedHandler.HISTORY).entries().get(SimulatedHandler.DIGEST)));
		checkSize(bytesBefore, text(call.reply()));
		this.changes++;
		this.applied.add(new Applied(viewstamp, timestampNanos, call.command(), text(call.reply())));
		return call.reply();
	}

	private void checkSize(long bytesBefore, String reply) {
		long historyBytes = 2 * (StateSize.ENTRY_OVERHEAD_BYTES + Long.BYTES) + SimulatedHandler.DIGEST.length
				+ SimulatedHandler.OP_NUMBER.length;
		long reported = this.maps.size().totalBytes() - historyBytes;
		InvariantViolation.check(reported == this.countedBytes, "S20-STATE-SIZE",
				"the state reports %d bytes, but its entries have %d", reported, this.countedBytes);
		InvariantViolation.check(this.countedBytes <= Math.max(bytesBefore, this.largestQuotaBytes), "S20-QUOTA",
				"a command grew the state to %d bytes, but the quota is %d", this.countedBytes, this.largestQuotaBytes);
		if (reply.startsWith(SimulatedHandler.STATE_FULL)) {
			this.counter.accept(Progress.Kind.COMMAND_OVER_QUOTA);
		}
	}

	private void changed(String key, @Nullable Object before, @Nullable Object after) {
		if (after != null) {
			this.digest.changed(key, before, after);
			this.countedBytes += entryBytes(key, after) - ((before != null) ? entryBytes(key, before) : 0);
		}
	}

	private static long entryBytes(String key, Object value) {
		byte[] encoded = (value instanceof Value versioned) ? versioned.encode() : bytes((String) value);
		return StateSize.ENTRY_OVERHEAD_BYTES + bytes(key).length + encoded.length;
	}

	private @Nullable Value value(String key) {
		byte[] value = this.maps.map(SimulatedHandler.VALUES).entries().get(bytes(key));
		return (value != null) ? Value.decode(value) : null;
	}

	private @Nullable String ballast(String key) {
		byte[] value = this.maps.map(SimulatedHandler.BALLAST).entries().get(bytes(key));
		return (value != null) ? text(value) : null;
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		ReadSnapshot state = this.maps.forReads();
		if (!this.detachesQueries || this.detachable++ % 2 == 0) {
			return HandlerResult.of(query(query, state));
		}
		Runnable close = state.open();
		return HandlerResult.deferred(() -> {
			close.run();
			return query(query, state);
		});
	}

	private static byte[] query(byte[] query, ReadSnapshot state) {
		byte[] value = state.map(SimulatedHandler.VALUES).get(bytes(text(query).substring("get ".length())));
		return bytes(Value.describe((value != null) ? Value.decode(value) : null));
	}

	/**
	 * Execute a command and apply its entry, as a single-member group would.
	 * @return the result, without the token
	 */
	public String call(long opNumber, String command) {
		return call(new Viewstamp(0, 0, opNumber), opNumber, command);
	}

	public String call(Viewstamp viewstamp, long timestampNanos, String command) {
		long opNumber = viewstamp.opNumber();
		Invocation invocation = new Invocation(opNumber, timestampNanos,
				new Invocation.Request(new UUID(0, 1), 1, opNumber, false, false),
				new Versions(Versions.OLDEST_PROTOCOL, 0), Long.MAX_VALUE, new QuotaSource(0, QuotaSource.Reason.HEAP),
				false, true);
		byte[] payload = Objects.requireNonNull(execute(invocation, bytes(command)).result());
		appended(opNumber, payload);
		return SimulatedHandler.withoutToken(text(apply(viewstamp, timestampNanos, payload)));
	}

	public String query(String query) {
		return text(query(bytes(query), this.maps.forReads()));
	}

	/**
	 * Return everything that was applied, and the resulting state.
	 * @return a view of the history
	 */
	public AppliedHistory appliedHistory() {
		long opNumber = this.applied.isEmpty() ? this.restored.opNumber()
				: this.applied.get(this.applied.size() - 1).opNumber();
		return new AppliedHistory(this.restored, applied(),
				new RestoredState(0, opNumber, this.digest.history(), this.digest.contents()));
	}

	/**
	 * Return how many times an entry was applied or the state was restored.
	 */
	public long changes() {
		return this.changes;
	}

	/**
	 * Return the commands applied since the state was last restored, in order.
	 * @return an unmodifiable view
	 */
	public List<Applied> applied() {
		return Collections.unmodifiableList(this.applied);
	}

	/**
	 * Return a digest of the state and of the entire history.
	 */
	public long digest() {
		return this.digest.history() * 31 + this.digest.contents();
	}

	static byte[] bytes(String text) {
		return SimulatedHandler.bytes(text);
	}

	static String text(byte[] bytes) {
		return SimulatedHandler.text(bytes);
	}

	/**
	 * A command that is running off the event loop.
	 */
	private record Running(SimulatedHandler handler, String command) {

	}

}
