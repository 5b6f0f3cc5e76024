package dev.viewstamped.simulator.check;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import dev.viewstamped.simulator.workload.Alarms.Alarm;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.check.InvariantViolation.check;

/**
 * Checks that each alarm fires once, never early, and in order, and that all listeners
 * observe the same events.
 */
public final class AlarmChecker {

	private static final Duration FIRST_BACKOFF = Duration.ofSeconds(5);

	private final Map<UUID, Group> groups = new HashMap<>();

	private @Nullable Group latest;

	private long lastNumber;

	private boolean stopped;

	/**
	 * Return the number of the next alarm to set, or 0 if no more alarms should be set.
	 */
	public long nextNumber() {
		return this.stopped ? 0 : ++this.lastNumber;
	}

	public void stop() {
		this.stopped = true;
	}

	public boolean isStopped() {
		return this.stopped;
	}

	/**
	 * Return whether no alarm is pending, except for retries, which may outlast a run.
	 */
	public boolean nonePending() {
		return this.latest == null || this.latest.timeouts.keySet().containsAll(this.latest.pending.values());
	}

	/**
	 * Return the alarm history of the given group.
	 */
	public Group of(UUID groupId) {
		Group group = this.groups.computeIfAbsent(groupId, (id) -> new Group());
		this.latest = group;
		return group;
	}

	/**
	 * The alarms of a group.
	 */
	public static final class Group {

		private final TreeMap<Long, Observation> observations = new TreeMap<>();

		/** The pending alarms, by due time. */
		private final TreeMap<Instant, Long> pending = new TreeMap<>();

		/** How often the run of each alarm has timed out, after which it is retried. */
		private final Map<Long, Integer> timeouts = new HashMap<>();

		/**
		 * Record that a process observed a command.
		 * @param before the op-number of the previous command that it observed, or 0 if
		 * it may have missed some
		 * @param now the new observation
		 */
		public void observe(long before, Observation now) {
			if (before != 0) {
				Long next = this.observations.higherKey(before);
				check(next == null || next == now.opNumber(), "S18-FEED-NO-GAP",
						"a listener received op %d and then %s, but missed op %d", before, now, next);
			}
			Observation known = this.observations.putIfAbsent(now.opNumber(), now);
			check(known == null || known.equals(now), "S18-FEED-SAME",
					"one listener received %s, but another received %s", known, now);
			if (known == null) {
				onFirstObservation(now);
			}
		}

		private void onFirstObservation(Observation now) {
			Alarm alarm = now.after();
			Map.Entry<Instant, Long> first = this.pending.firstEntry();
			if (now.abortedAt() != null) {
				check(first != null, "S18-TIMER-ONCE", "an alarm timed out, but none is pending");
				this.pending.pollFirstEntry();
				int earlier = this.timeouts.merge(first.getValue(), 1, Integer::sum) - 1;
				this.pending.put(now.abortedAt().plus(FIRST_BACKOFF.multipliedBy(1L << earlier)), first.getValue());
			}
			else if (alarm == null) {
				this.pending.values().remove(now.number());
			}
			else if (alarm.wentOff() == null) {
				this.pending.put(alarm.due(), now.number());
			}
			else {
				check(this.pending.containsValue(now.number()), "S18-TIMER-ONCE",
						"alarm %d fired although it was no longer set", now.number());
				check(!this.timeouts.containsKey(now.number())
						|| this.pending.headMap(alarm.wentOff(), true).containsValue(now.number()), "S18-TIMER-ONCE",
						"alarm %d ran again before its retry was due", now.number());
				check(!alarm.wentOff().isBefore(alarm.due()), "S18-TIMER-EARLY", "alarm %d fired early: %s",
						now.number(), alarm);
				check(first != null && first.getValue() == now.number(), "S18-TIMER-ORDER", "alarm %d fired before %s",
						now.number(), first);
				this.pending.pollFirstEntry();
			}
		}

	}

	/**
	 * An event that a listener observed.
	 *
	 * @param opNumber the op-number of the command
	 * @param number the number of the alarm, or 0 if an alarm was aborted
	 * @param after the alarm after the command, or {@code null} if it no longer exists
	 * @param abortedAt the time of the command, if it was aborted
	 */
	public record Observation(long opNumber, long number, @Nullable Alarm after, @Nullable Instant abortedAt) {

	}

}
