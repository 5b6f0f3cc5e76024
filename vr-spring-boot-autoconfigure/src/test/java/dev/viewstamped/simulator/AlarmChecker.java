package dev.viewstamped.simulator;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import dev.viewstamped.simulator.Alarms.Alarm;
import org.jspecify.annotations.Nullable;

import static dev.viewstamped.simulator.InvariantViolation.check;

/**
 * Each alarm goes off once, never early, and none before an earlier one; and whoever
 * listens to them hears the same.
 */
final class AlarmChecker {

	private final Map<UUID, Group> groups = new HashMap<>();

	private @Nullable Group latest;

	private long lastNumber;

	private boolean stopped;

	/**
	 * The number of an alarm that is to be set, or 0 if there are to be no more.
	 */
	long nextNumber() {
		return this.stopped ? 0 : ++this.lastNumber;
	}

	void stop() {
		this.stopped = true;
	}

	boolean isStopped() {
		return this.stopped;
	}

	/**
	 * Whether none is still to go off.
	 */
	boolean areOver() {
		return this.latest == null || this.latest.pending.isEmpty();
	}

	/**
	 * What the alarms of a group have been through.
	 */
	Group of(UUID groupId) {
		Group group = this.groups.computeIfAbsent(groupId, (id) -> new Group());
		this.latest = group;
		return group;
	}

	/**
	 * The alarms of a group.
	 */
	static final class Group {

		private final TreeMap<Long, Heard> heard = new TreeMap<>();

		/** Alarms that are still to go off, by their time. */
		private final TreeMap<Instant, Long> pending = new TreeMap<>();

		/**
		 * A process has heard of a command.
		 * @param before the command that it has heard of before, 0 if it may have missed
		 * some
		 * @param now what it has heard
		 */
		void hears(long before, Heard now) {
			if (before != 0) {
				Long next = this.heard.higherKey(before);
				check(next == null || next == now.opNumber(), "S18-FEED-NO-GAP",
						"a listener received op %d and then %s, but missed op %d", before, now, next);
			}
			Heard known = this.heard.putIfAbsent(now.opNumber(), now);
			check(known == null || known.equals(now), "S18-FEED-SAME",
					"one listener received %s, but another received %s", known, now);
			if (known == null) {
				happened(now);
			}
		}

		private void happened(Heard now) {
			Alarm alarm = now.after();
			Map.Entry<Instant, Long> first = this.pending.firstEntry();
			if (now.number() == 0) {
				check(first != null, "S18-TIMER-ONCE", "an alarm was dropped, but none is pending");
				this.pending.pollFirstEntry();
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
				check(!alarm.wentOff().isBefore(alarm.due()), "S18-TIMER-EARLY", "alarm %d fired early: %s",
						now.number(), alarm);
				check(first != null && first.getValue() == now.number(), "S18-TIMER-ORDER", "alarm %d fired before %s",
						now.number(), first);
				this.pending.pollFirstEntry();
			}
		}

	}

	/**
	 * What a listener has heard.
	 *
	 * @param opNumber op-number of the command
	 * @param number number of the alarm, 0 if one was given up
	 * @param after the alarm after the command, {@code null} if it is no more
	 */
	record Heard(long opNumber, long number, @Nullable Alarm after) {

	}

}
