package dev.viewstamped.simulator.search;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.replica.Replica;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.port.Network;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Status;
import org.jspecify.annotations.Nullable;

/**
 * Renders all fields of an object graph as a string that is equal for objects that behave
 * identically. It reads private fields reflectively, so a new field of the replica is
 * included automatically.
 * <p>
 * Monotonic times are rendered relative to the current time, and all times older than the
 * replica's longest timeout are rendered alike. The time when a member was last heard
 * from is included only where it matters: a primary checks it after a heartbeat, a
 * timeout expires all such times, and a few heartbeats expire none.
 * <p>
 * The following are omitted because they do not affect these worlds: the ports and the
 * settings; when a member was last seen without state (used only in condition messages
 * and for a forced recovery); when members were last alive, when the replica started, and
 * what it last acknowledged and when (used only for standbys); how long the replica has
 * listened (no replica waits for unknown peers here); when the last Ping was sent (there
 * are no Pings here); the view change counts and records (only reported); the cached
 * header and session; the first commit number (used only for local reads); the lambda of
 * a state transfer's target (determined by the target's view); and the number of
 * abandoned checkpoint fetches (only background tasks compare it, and none is pending).
 * <p>
 * Once a replica has state, its bootstrap and recovery state is omitted too, because each
 * happens at most once per incarnation. So is everything related to reconfiguration and
 * to local callers, since these worlds have neither.
 */
final class Fingerprint {

	private static final Set<String> IGNORED = Set.of("FailureDetector.lastPingNanos", "Peer.noStateNanos",
			"Peer.aliveNanos", "Peer.statelessNanos", "Peer.wallClock", "Peer.clockRate", "ReplicaState.viewChanges",
			"ReplicaState.header", "ReplicaState.nowNanos", "ReplicaState.clocks", "Conditions.startedNanos",
			"BootstrapConsent.tickedNanos", "BootstrapConsent.remainingNanos", "NormalCase.primaryOpNumber",
			"ViewChange.recorder", "StepDown.lastProgressNanos", "Durability.watch", "FailureDetector.ownObstacle",
			"NormalCase.acknowledgedNanos", "NormalCase.acknowledgedNumber", "InFlightRequests.lastSession",
			"InFlightRequests.last", "LogApplier.firstCommitNumber", "Peer.lifecycle",
			"Backpressure.executingSinceNanos", "CommandQueue.busyUntilNanos", "CommandQueue.reviewNanos",
			"CommandQueue.arrivals", "CommandQueue.lanes", "ClientRequests.refusals", "ClientReads.refusals",
			"PageTransfer.generation");

	/**
	 * The classes for reconfiguration, forced recovery, upgrades, pings, checkpoints and
	 * local callers.
	 */
	private static final Set<String> NOT_IN_THESE_WORLDS = Set.of("KnownMembership", "Epochs", "EpochAnnouncements",
			"StandbyLifecycle", "LeadershipTransfer", "OperatorRequests", "Reconfiguration", "JoinRequests",
			"PrimaryLink", "ForcedRecovery", "SuccessorVoter", "Readmission", "ReconfigurationProgress", "Restore",
			"Upgrade", "OutdatedPrimary", "CheckpointPolicy", "IneligiblePrimary", "SlowPrimary", "StallWatch",
			"RepeatedFetches", "MemoryWatch", "OldPages", "WriteGate", "CommandCost");

	/** The classes that a replica no longer uses once it has state. */
	private static final Set<String> WITHOUT_STATE = Set.of("Bootstrap", "CrashRecovery");

	/** Timestamps for which "long ago" and "never" are equivalent. */
	private static final Set<String> SINCE = Set.of("Votes.votedNanos", "Peer.lastContactNanos");

	private static final long NEVER = Long.MIN_VALUE;

	private static final ClassValue<Shape> SHAPES = new ClassValue<>() {

		@Override
		protected Shape computeValue(Class<?> type) {
			Kind kind = Kind.of(type);
			List<NamedField> fields = new ArrayList<>();
			for (Field field : (kind == Kind.OBJECT) ? type.getDeclaredFields() : new Field[0]) {
				String name = type.getSimpleName() + "." + field.getName();
				if (!Modifier.isStatic(field.getModifiers()) && !IGNORED.contains(name)) {
					field.setAccessible(true);
					fields.add(new NamedField(name, field, SINCE.contains(name)));
				}
			}
			return new Shape(kind, type.getSimpleName(), fields.toArray(NamedField[]::new));
		}

	};

	private final StringBuilder text = new StringBuilder();

	private final Map<Object, Integer> seen = new IdentityHashMap<>();

	private final long nowNanos;

	private final Set<String> ignored;

	private Fingerprint(long nowNanos, Set<String> ignored) {
		this.nowNanos = nowNanos;
		this.ignored = ignored;
	}

	/**
	 * Return the fingerprint of a message.
	 */
	static String of(PeerMessage message) {
		return of(message, 0, Set.of());
	}

	/**
	 * Return the fingerprint of a replica.
	 * @param replica the replica
	 * @param nowNanos the time on its monotonic clock
	 * @param contacts whether to include when other members were last heard from
	 */
	static String of(Replica replica, long nowNanos, boolean contacts) {
		Set<String> ignored = new HashSet<>(NOT_IN_THESE_WORLDS);
		ReplicaReport report = replica.report();
		if (report.status() != Status.RECOVERING) {
			ignored.addAll(WITHOUT_STATE);
			ignored.add("Counter");
		}
		if (!contacts) {
			ignored.add("Peer.lastContactNanos");
		}
		ignored.add((report.memberId() == 0) ? "Bootstrap.latest" : "HelloResponse.nonce");
		return of(replica, nowNanos, ignored);
	}

	/**
	 * Return the production class names and qualified field names that this class refers
	 * to.
	 */
	static Set<String> productionNames() {
		return Stream.of(IGNORED, NOT_IN_THESE_WORLDS, WITHOUT_STATE, SINCE)
			.flatMap(Set::stream)
			.collect(Collectors.toSet());
	}

	private static String of(Object object, long nowNanos, Set<String> ignored) {
		Fingerprint fingerprint = new Fingerprint(nowNanos, ignored);
		fingerprint.add(object);
		return fingerprint.text.toString();
	}

	private void add(@Nullable Object value) {
		if (value == null) {
			this.text.append('-');
		}
		else if (value instanceof Long number) {
			addLong(number);
		}
		else if (value instanceof UUID id) {
			this.text.append(Long.toHexString(id.getMostSignificantBits()))
				.append(':')
				.append(Long.toHexString(id.getLeastSignificantBits()));
		}
		else {
			Shape shape = SHAPES.get(value.getClass());
			switch (shape.kind()) {
				case PLAIN -> this.text.append(value);
				case PORT -> this.text.append('~');
				case MAP -> addMap((Map<?, ?>) value);
				case COLLECTION -> addCollection((Collection<?>) value);
				case ARRAY -> addArray(value);
				case OBJECT -> addObject(value, shape);
			}
		}
	}

	private void addLong(long number) {
		if (number < ReplicaRun.CLOCK_ORIGIN_NANOS / 2 || number > 2 * ReplicaRun.CLOCK_ORIGIN_NANOS) {
			this.text.append(number);
		}
		else {
			this.text.append('t').append(Math.max(number - this.nowNanos, -ReplicaRun.LONGEST_NANOS));
		}
	}

	private String text(Object value) {
		return of(value, this.nowNanos, this.ignored);
	}

	private void addMap(Map<?, ?> map) {
		List<String> entries = new ArrayList<>();
		map.forEach((key, value) -> entries.add(text(key) + "=" + text(value)));
		Collections.sort(entries);
		this.text.append(entries);
	}

	private void addCollection(Collection<?> collection) {
		if (collection instanceof Set<?>) {
			List<String> entries = new ArrayList<>();
			collection.forEach((value) -> entries.add(text(value)));
			Collections.sort(entries);
			this.text.append(entries);
			return;
		}
		this.text.append('[');
		for (Object value : collection) {
			add(value);
			this.text.append(',');
		}
		this.text.append(']');
	}

	/** Add only the non-null elements, because log chunks are long and mostly empty. */
	private void addArray(Object array) {
		int length = Array.getLength(array);
		this.text.append('[');
		for (int i = 0; i < length; i++) {
			Object value = (array instanceof Object[] objects) ? objects[i] : Array.get(array, i);
			if (value != null) {
				this.text.append(i).append('=');
				add(value);
				this.text.append(',');
			}
		}
		this.text.append(']');
	}

	private void addSince(Object value) {
		if (value instanceof Map<?, ?> times) {
			Map<Object, Object> recent = new HashMap<>(times);
			recent.values().removeIf((time) -> this.nowNanos - (Long) time >= ReplicaRun.LONGEST_NANOS);
			addMap(recent);
		}
		else {
			long time = (Long) value;
			addLong((time == NEVER) ? this.nowNanos - ReplicaRun.LONGEST_NANOS : time);
		}
	}

	private void addObject(Object object, Shape shape) {
		String type = shape.name();
		if (this.ignored.contains(type)) {
			this.text.append('~');
			return;
		}
		Integer known = this.seen.putIfAbsent(object, this.seen.size());
		if (known != null) {
			this.text.append('#').append(known);
			return;
		}
		this.text.append(type).append('{');
		try {
			for (NamedField each : shape.fields()) {
				if (!this.ignored.contains(each.name())) {
					Object value = each.field().get(object);
					if (each.since()) {
						addSince(value);
					}
					else {
						add(value);
					}
				}
				this.text.append(';');
			}
		}
		catch (IllegalAccessException ex) {
			throw new IllegalStateException("Cannot read " + object.getClass(), ex);
		}
		this.text.append('}');
	}

	/** Cached metadata of a class, since inspecting every object would be slow. */
	private record Shape(Kind kind, String name, NamedField[] fields) {

	}

	private record NamedField(String name, Field field, boolean since) {

	}

	private enum Kind {

		PLAIN, PORT, MAP, COLLECTION, ARRAY, OBJECT;

		static Kind of(Class<?> type) {
			if (isAny(type, Number.class, Boolean.class, Enum.class, String.class)) {
				return PLAIN;
			}
			if (type.isHidden() || type.isSynthetic() || isAny(type, Network.class, Time.class, ReplicaOptions.class,
					ReplicaTiming.class, ReplicaLimits.class, Configuration.class)) {
				return PORT;
			}
			if (isAny(type, Map.class, Collection.class)) {
				return isAny(type, Map.class) ? MAP : COLLECTION;
			}
			return type.isArray() ? ARRAY : OBJECT;
		}

		private static boolean isAny(Class<?> type, Class<?>... others) {
			return Stream.of(others).anyMatch((other) -> other.isAssignableFrom(type));
		}

	}

}
