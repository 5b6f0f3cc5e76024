package dev.viewstamped.simulator.check;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

import dev.viewstamped.simulator.history.Value;
import dev.viewstamped.simulator.workload.Ballast;
import dev.viewstamped.simulator.workload.SimulatedHandler;
import dev.viewstamped.simulator.workload.StateDigest;
import org.jspecify.annotations.Nullable;

/**
 * The authoritative sequence of commands that a group applied, and the state after each
 * command.
 */
public final class CanonicalLog {

	private final Ballast writes;

	private final TreeMap<Long, Applied> commands = new TreeMap<>();

	private final Map<String, TreeMap<Long, String>> described = new HashMap<>();

	private final Map<Long, RestoredState> states = new HashMap<>();

	private final Map<String, Value> values = new HashMap<>();

	private final Map<String, String> ballast = new HashMap<>();

	private final StateDigest digest = new StateDigest();

	private String lastModelResult = "";

	private long maxAppliedNumber;

	public CanonicalLog() {
		this(Ballast.NONE);
	}

	/**
	 * Create an empty log.
	 * @param writes the filler data that each command writes
	 */
	CanonicalLog(Ballast writes) {
		this.writes = writes;
	}

	/**
	 * Append the next command.
	 * @param applied the command, as the first replica applied it
	 */
	public void append(Applied applied) {
		long op = applied.opNumber();
		this.commands.put(op, applied);
		String key = applied.command().split(" ")[1];
		Value before = this.values.get(key);
		String result = SimulatedHandler.withoutToken(applied.result());
		boolean unchanged = SimulatedHandler.isUnchanged(result);
		Value after = unchanged ? null : Value.after(before, applied.command());
		if (after != null) {
			this.values.put(key, after);
			this.digest.changed(key, before, after);
		}
		if (!unchanged) {
			this.writes.write(op, applied.timestampNanos(),
					(heavy, text) -> this.digest.changed(heavy, this.ballast.put(heavy, text), text));
		}
		this.lastModelResult = unchanged ? result : Value.result(before, after);
		this.digest.executed(op, applied.timestampNanos(), applied.command(), applied.result());
		this.described.computeIfAbsent(key, (newKey) -> new TreeMap<>())
			.put(op, Value.describe((after != null) ? after : before));
		this.states.put(op, new RestoredState(0, op, this.digest.history(), this.digest.contents()));
	}

	public @Nullable Applied get(long opNumber) {
		return this.commands.get(opNumber);
	}

	public @Nullable Applied last() {
		return this.commands.isEmpty() ? null : this.commands.lastEntry().getValue();
	}

	/**
	 * Return the last command at or before the given op-number.
	 * @return the op-number of the command, or 0 if there is none
	 */
	public long floor(long opNumber) {
		Long floor = this.commands.floorKey(opNumber);
		return (floor != null) ? floor : 0;
	}

	/**
	 * Return the commands up to an op-number.
	 */
	public Collection<Applied> upTo(long opNumber) {
		return this.commands.headMap(opNumber, true).values();
	}

	public int size() {
		return this.commands.size();
	}

	/**
	 * Return the model's result for the last command.
	 */
	String lastModelResult() {
		return this.lastModelResult;
	}

	/**
	 * Return whether a restored state equals the canonical state after its last command.
	 */
	public boolean isState(RestoredState restored) {
		RestoredState known = (restored.opNumber() == 0) ? RestoredState.NOTHING : this.states.get(restored.opNumber());
		return known != null && known.history() == restored.history() && known.contents() == restored.contents();
	}

	/**
	 * Return the result of {@code get key} after the given op-number.
	 */
	public String valueAt(String key, long opNumber) {
		Map.Entry<Long, String> value = this.described.getOrDefault(key, new TreeMap<>()).floorEntry(opNumber);
		return (value != null) ? value.getValue() : "none";
	}

	public void appliedUpTo(long opNumber) {
		this.maxAppliedNumber = Math.max(this.maxAppliedNumber, opNumber);
	}

	/**
	 * Return the highest op-number that any replica has applied.
	 */
	public long maxAppliedNumber() {
		return this.maxAppliedNumber;
	}

}
