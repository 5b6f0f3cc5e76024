package dev.viewstamped.simulator.autopilot;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.simulator.autopilot.fleet.Deployment;
import dev.viewstamped.simulator.autopilot.fleet.Fleet;
import dev.viewstamped.simulator.autopilot.fleet.Instance;
import org.jspecify.annotations.Nullable;

/**
 * Something that happens to the pods of a {@link Deployment}.
 *
 * @param type what happens
 * @param target to whom it happens, if it concerns one instance
 */
record PlatformEvent(Type type, @Nullable Target target) {

	/**
	 * Return all events that can happen to a number of instances.
	 * @param second whether another event has gone before
	 */
	static List<PlatformEvent> all(int instances, boolean second) {
		List<PlatformEvent> events = new ArrayList<>();
		for (Type type : Type.values()) {
			if (type.hasTarget()) {
				Stream.of(Target.values())
					.filter((target) -> target.existsAmong(instances, second))
					.forEach((target) -> events.add(new PlatformEvent(type, target)));
			}
			else {
				events.add(new PlatformEvent(type, null));
			}
		}
		return events;
	}

	/**
	 * Let the event happen.
	 * @param earlier the instance that the previous event has hit, if any
	 * @return the instance that this event has hit, if any
	 */
	@Nullable Instance happen(Fleet fleet, Deployment deployment, @Nullable Instance earlier) {
		Instance victim = (this.target != null) ? this.target.choose(fleet, earlier) : null;
		fleet.log().note(this + ((victim != null) ? ", which is " + victim : ""));
		deployment.act(() -> {
			Optional<Instance> running = Optional.ofNullable(victim);
			switch (this.type) {
				case EVICTION -> running.ifPresent(deployment::evict);
				case CRASH -> running.ifPresent(deployment::crash);
				case LOST_NODE -> running.ifPresent(deployment::loseNode);
				case PARTITION -> running.ifPresent(deployment::partition);
				case STALE_DNS -> deployment.freezeDns();
				case ROLLOUT -> deployment.rollOut();
				case STOP_OF_ALL -> deployment.replaceAll(false);
				case STOP_OF_ALL_CUT_SHORT -> deployment.replaceAll(true);
				case SCALE_UP -> deployment.scale(2);
				case SCALE_DOWN -> deployment.scale(-2);
			}
		});
		return victim;
	}

	@Override
	public String toString() {
		return this.type + ((this.target != null) ? ":" + this.target : "");
	}

	enum Type {

		EVICTION, CRASH, LOST_NODE, PARTITION, STALE_DNS, ROLLOUT, STOP_OF_ALL, STOP_OF_ALL_CUT_SHORT, SCALE_UP,
		SCALE_DOWN;

		private boolean hasTarget() {
			return compareTo(PARTITION) <= 0;
		}

	}

	/**
	 * The role of an instance at the time of the event. If none has the role, the event
	 * hits the instance that is closest to it.
	 */
	enum Target {

		PRIMARY, BACKUP,

		/** The instance that started last: a standby, or one that is still joining. */
		NEWEST;

		private boolean existsAmong(int instances, boolean second) {
			return switch (this) {
				case PRIMARY -> true;
				case BACKUP -> instances > 1;
				case NEWEST -> instances > 3 || second;
			};
		}

		private @Nullable Instance choose(Fleet fleet, @Nullable Instance earlier) {
			List<Instance> latestFirst = new ArrayList<>(fleet.instances());
			Collections.reverse(latestFirst);
			if (this == NEWEST) {
				return latestFirst.isEmpty() ? null : latestFirst.get(0);
			}
			return latestFirst.stream()
				.max(Comparator.comparing((Instance it) -> it != earlier)
					.thenComparing((it) -> it.hasState() && it.replica().replica().isMember())
					.thenComparing((it) -> (it.report().role() == Role.PRIMARY) == (this == PRIMARY)))
				.orElse(null);
		}

	}

}
