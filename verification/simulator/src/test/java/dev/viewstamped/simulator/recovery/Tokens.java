package dev.viewstamped.simulator.recovery;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.Cursor;
import dev.viewstamped.internal.protocol.state.HandlerResult;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateMachine;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.protocol.state.WriteSet;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import dev.viewstamped.simulator.check.InvariantViolation;

/**
 * A service that remembers each command, which is a unique token.
 */
final class Tokens implements StateMachine {

	private static final String MAP = "tokens";

	private final StateMaps maps = new StateMaps();

	private final Runnable afterEachEntry;

	Tokens(Runnable afterEachEntry) {
		this.afterEachEntry = afterEachEntry;
	}

	@Override
	public void reached(long timestampNanos, Versions versions) {
		this.afterEachEntry.run();
	}

	@Override
	public HandlerResult execute(Invocation invocation, byte[] command) {
		WriteSetWriter changes = new WriteSetWriter(text(command), command);
		changes.put(MAP, command, command, null);
		return HandlerResult.of(changes.toByteArray());
	}

	@Override
	public byte[] apply(Viewstamp viewstamp, long timestampNanos, byte[] payload) {
		WriteSet changes = WriteSet.decode(payload);
		InvariantViolation.check(this.maps.entries(MAP).get(changes.reply()) == null, "S10-EXACTLY-ONCE",
				"%s is applied again", changes.command());
		changes.applyTo(this.maps);
		return changes.reply();
	}

	@Override
	public HandlerResult answer(byte[] query, long sinceOpNumber) {
		return HandlerResult.of(query);
	}

	@Override
	public Snapshot snapshot() {
		return this.maps.snapshot();
	}

	@Override
	public void restore(long opNumber, Snapshot snapshot) {
		this.maps.restore(snapshot);
	}

	Set<String> applied() {
		return in(snapshot());
	}

	static Set<String> in(Snapshot state) {
		Set<String> tokens = new TreeSet<>();
		for (Cursor cursor = state.map(MAP).cursor(null, null); cursor.next();) {
			tokens.add(text(cursor.key()));
		}
		return tokens;
	}

	private static String text(byte[] bytes) {
		return new String(bytes, StandardCharsets.UTF_8);
	}

}
