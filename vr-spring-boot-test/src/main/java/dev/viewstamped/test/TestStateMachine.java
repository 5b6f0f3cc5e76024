package dev.viewstamped.test;

import java.util.Arrays;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.feature.event.EventPublisher;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.execution.Transactions;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.CallClassifier;
import dev.viewstamped.internal.protocol.state.CheckpointAssembly;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.OldPages;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import org.jspecify.annotations.Nullable;

/**
 * Decorates the service of a group under test. Replaces the timestamps of log entries
 * with the {@link TestTime}, and adds a command that clears the state.
 */
final class TestStateMachine implements StateMachine, CallClassifier {

	private static final String CLEAR_NAME = "vr.test.clear";

	/** A command that removes a batch of entries. Repeat it until {@link #isCleared}. */
	static final byte[] CLEAR = PayloadMapper.header(CLEAR_NAME);

	private static final byte[] CLEARED = { 0 };

	private static final byte[] NOT_CLEARED = { 0, 1 };

	private static final int MAX_BATCH_BYTES = 256 * 1024;

	private final StateMachine service;

	private final TestTime time;

	private long appendedNumber;

	private long appliedNumber;

	TestStateMachine(StateMachine service, TestTime time) {
		this.service = service;
		this.time = time;
	}

	static boolean isCleared(byte[] reply) {
		return Arrays.equals(reply, CLEARED);
	}

	@Override
	public HandlerResult execute(Invocation invocation, byte[] command) {
		long timeNanos = this.time.assign(invocation.timestampNanos());
		if (Arrays.equals(command, CLEAR)) {
			return HandlerResult.of(clear());
		}
		return this.service.execute(new Invocation(invocation.opNumber(), timeNanos, invocation.request(),
				invocation.versions(), invocation.stateQuotaBytes(), invocation.quotaSource(),
				invocation.newerElsewhere(), invocation.mayBlockLoop()), command);
	}

	private byte[] clear() {
		WriteSetWriter batch = new WriteSetWriter(CLEAR_NAME, NOT_CLEARED);
		if (this.appendedNumber > this.appliedNumber) {
			// Return an empty batch, so that the caller retries. The keys to remove are
			// read from the applied state, which lacks the writes of pending log entries
			return batch.toByteArray();
		}
		// Reset the primary's in-memory progress through the timers, which are removed
		this.service.forgetAppended();
		if (!removeEntries(batch)) {
			return batch.toByteArray();
		}
		WriteSetWriter last = new WriteSetWriter(CLEAR_NAME, CLEARED);
		removeEntries(last);
		return last.toByteArray();
	}

	/**
	 * Add removals to a batch until it is full.
	 * @return whether the batch removes all entries
	 */
	private boolean removeEntries(WriteSetWriter batch) {
		Snapshot state = this.service.snapshot();
		for (String map : state.mapNames()) {
			Cursor cursor = state.map(map).cursor(null, null);
			while (!isRetained(map) && cursor.next()) {
				if (batch.length() > MAX_BATCH_BYTES) {
					return false;
				}
				batch.remove(map, cursor.key(), cursor.value());
			}
		}
		return true;
	}

	/**
	 * Return whether a map is kept when the state is cleared between tests. The lock maps
	 * are kept because the process still uses its lock session. The events map is kept
	 * because listeners would take its removal for a published event. The metadata of
	 * slots and partitioned maps is not test data.
	 */
	private static boolean isRetained(String map) {
		return map.equals("vr.locks") || map.startsWith("vr.lock.") || map.equals(EventPublisher.MAP)
				|| map.startsWith(Transactions.PREFIX) || map.equals(PartitionedMaps.TREE);
	}

	@Override
	public boolean isAwaited() {
		return this.service.isAwaited();
	}

	@Override
	public void appended(long opNumber, byte[] payload) {
		this.appendedNumber = opNumber;
		this.service.appended(opNumber, payload);
	}

	@Override
	public void forgetAppended() {
		this.appendedNumber = 0;
		this.service.forgetAppended();
	}

	@Override
	public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
		this.appliedNumber = viewstamp.opNumber();
		return this.service.apply(viewstamp, this.time.ofEntry(timestampNanos), payload);
	}

	@Override
	public void reached(long timestampNanos, Versions versions) {
		this.service.reached(this.time.ofEntry(timestampNanos), versions);
	}

	@Override
	public long nextExpiryNanos() {
		// Once a test has advanced the clock, expired map entries are removed only by
		// VrTestClock.advance(), not in the background
		return this.time.isMoved() ? Long.MAX_VALUE : this.service.nextExpiryNanos();
	}

	@Override
	public void started(int memberId) {
		this.service.started(memberId);
	}

	@Override
	public void stopped() {
		this.service.stopped();
	}

	@Override
	public byte[] abort() {
		return this.service.abort();
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		return this.service.answer(query, sinceOpNumber);
	}

	@Override
	public boolean isExpendable() {
		return this.service.isExpendable();
	}

	@Override
	public StateLayout layout() {
		return this.service.layout();
	}

	@Override
	public StateQuota quota(long quotaBytes) {
		return this.service.quota(quotaBytes);
	}

	@Override
	public Snapshot snapshot() {
		return this.service.snapshot();
	}

	@Override
	public OldPages oldPages() {
		return this.service.oldPages();
	}

	@Override
	public void prepareFor(byte[] payload) {
		this.service.prepareFor(payload);
	}

	@Override
	public void fetched(@Nullable CheckpointAssembly assembly) {
		this.service.fetched(assembly);
	}

	@Override
	public void restore(long opNumber, Snapshot snapshot) {
		this.service.restore(opNumber, snapshot);
	}

	@Override
	public CallClassifier calls() {
		return this;
	}

	@Override
	public boolean hasCommandHandler(byte[] command) {
		return Arrays.equals(command, CLEAR) || this.service.calls().hasCommandHandler(command);
	}

	@Override
	public boolean hasQueryHandler(byte[] query) {
		return this.service.calls().hasQueryHandler(query);
	}

	@Override
	public boolean canUseState() {
		return this.service.calls().canUseState();
	}

	@Override
	public boolean canDecodeFully(byte[] command) {
		return Arrays.equals(command, CLEAR) || this.service.calls().canDecodeFully(command);
	}

	@Override
	public String nameOf(byte[] call) {
		return this.service.calls().nameOf(call);
	}

	@Override
	public int weightOf(String commandName) {
		return this.service.calls().weightOf(commandName);
	}

	@Override
	public boolean isEssential(String commandName) {
		return this.service.calls().isEssential(commandName);
	}

	@Override
	public boolean isUrgent(String commandName) {
		return this.service.calls().isUrgent(commandName);
	}

}
