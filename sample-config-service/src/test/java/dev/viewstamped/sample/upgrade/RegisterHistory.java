package dev.viewstamped.sample.upgrade;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

/**
 * Records client calls on a set of registers and checks them for linearizability, using
 * the algorithm of Wing and Gong with Lowe's memoization. The calls on each register must
 * have an order that respects real time and in which every read returns the latest write.
 * <p>
 * A write with an unknown outcome may take effect at any time after its invocation, or
 * never. Each value is written only once. This class is thread-safe.
 */
final class RegisterHistory {

	private final Map<String, List<Call>> registers = new ConcurrentHashMap<>();

	/**
	 * Record a write.
	 * @param invokedNanos when the write was invoked
	 * @param returnedNanos when it was acknowledged, or {@link Long#MAX_VALUE} if it
	 * never was
	 */
	void wrote(String register, String value, long invokedNanos, long returnedNanos) {
		addCall(register, new Call(true, value, invokedNanos, returnedNanos));
	}

	/**
	 * Record a read.
	 * @param value the value returned, or {@code null} if the register was empty
	 */
	void read(String register, @Nullable String value, long invokedNanos, long returnedNanos) {
		addCall(register, new Call(false, value, invokedNanos, returnedNanos));
	}

	/**
	 * Record a read of all registers.
	 * @param values the values returned, by register
	 */
	void readAll(Map<String, String> values, long invokedNanos, long returnedNanos) {
		this.registers.keySet()
			.forEach((register) -> read(register, values.get(register), invokedNanos, returnedNanos));
	}

	private void addCall(String register, Call call) {
		List<Call> calls = this.registers.computeIfAbsent(register, (key) -> new ArrayList<>());
		synchronized (calls) {
			calls.add(call);
		}
	}

	/**
	 * Return the registers whose calls are not linearizable.
	 * @return the register names, empty if the history is linearizable
	 */
	List<String> violations() {
		return this.registers.entrySet()
			.stream()
			.filter((entry) -> !new Search(entry.getValue()).isLinearizable())
			.map(Map.Entry::getKey)
			.sorted()
			.toList();
	}

	/**
	 * Return a summary of how many calls were recorded and how many have an unknown
	 * outcome.
	 */
	String summary() {
		long calls = this.registers.values().stream().mapToLong(List::size).sum();
		long unknown = this.registers.values()
			.stream()
			.flatMap(List::stream)
			.filter((call) -> call.returned() == Long.MAX_VALUE)
			.count();
		return calls + " calls at " + this.registers.size() + " registers, " + unknown + " of unknown outcome";
	}

	private record Call(boolean write, @Nullable String value, long invoked, long returned) {

	}

	private record Point(BitSet done, int last) {

	}

	/**
	 * An iterative search, because long histories would overflow the stack.
	 */
	private static final class Search {

		private static final int NOTHING = -1;

		private final List<Call> calls;

		private final BitSet done = new BitSet();

		private final Set<Point> visited = new HashSet<>();

		private final List<int[]> path = new ArrayList<>();

		/** The index of the write that a read would currently see. */
		private int last = NOTHING;

		private Search(List<Call> calls) {
			this.calls = calls.stream().sorted(Comparator.comparing(Call::returned)).toList();
		}

		boolean isLinearizable() {
			int from = 0;
			while (!isFinished()) {
				int next = next(from);
				if (next >= 0) {
					this.path.add(new int[] { next, this.last });
					this.done.set(next);
					this.last = this.calls.get(next).write() ? next : this.last;
					from = this.visited.add(new Point((BitSet) this.done.clone(), this.last)) ? 0 : this.calls.size();
				}
				else if (this.path.isEmpty()) {
					return false;
				}
				else {
					int[] step = this.path.remove(this.path.size() - 1);
					this.done.clear(step[0]);
					this.last = step[1];
					from = step[0] + 1;
				}
			}
			return true;
		}

		private boolean isFinished() {
			int first = this.done.nextClearBit(0);
			return first >= this.calls.size() || this.calls.get(first).returned() == Long.MAX_VALUE;
		}

		private int next(int from) {
			long firstReturn = this.calls.get(this.done.nextClearBit(0)).returned();
			for (int i = this.done.nextClearBit(from); i < this.calls.size(); i = this.done.nextClearBit(i + 1)) {
				Call call = this.calls.get(i);
				if (call.invoked() < firstReturn && (call.write() || sees(call.value()))) {
					return i;
				}
			}
			return NOTHING;
		}

		private boolean sees(@Nullable String value) {
			return (this.last == NOTHING) ? value == null
					: value != null && value.equals(this.calls.get(this.last).value());
		}

	}

}
