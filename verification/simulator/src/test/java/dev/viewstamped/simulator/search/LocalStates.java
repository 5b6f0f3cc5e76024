package dev.viewstamped.simulator.search;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.simulator.search.ReplicaRun.Sent;
import dev.viewstamped.simulator.search.Step.Kind;
import org.jspecify.annotations.Nullable;

/**
 * All observed states of individual replicas, all messages, and the transitions between
 * the states. Replicas share nothing but messages, so a world consists of one state per
 * replica and a set of messages. Each transition is computed only once for all worlds, by
 * replaying the inputs that lead to its state on a new replica.
 */
final class LocalStates {

	private static final UUID CLIENT = new UUID(0xC1, 1);

	private static final int RUNS = 1000;

	private final int members;

	private final boolean contacts;

	private final List<Sent> messages = new ArrayList<>();

	private final Map<String, Integer> messageNumbers = new HashMap<>();

	private final Map<Digest, LocalState> states = new HashMap<>();

	private final Map<Step, Transition> starts = new HashMap<>();

	/** A cache of live replicas in the most recently reached states. */
	private final Map<LocalState, ReplicaRun> runs = new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<LocalState, ReplicaRun> eldest) {
			return size() > RUNS;
		}

	};

	private Predicate<PeerMessage> noise = (message) -> false;

	private UUID groupId = new UUID(0, 0);

	/**
	 * Create an empty instance.
	 * @param members the group size
	 * @param contacts whether states include when other members were last heard from
	 */
	LocalStates(int members, boolean contacts) {
		this.members = members;
		this.contacts = contacts;
	}

	/**
	 * A 128-bit hash of a fingerprint.
	 */
	private record Digest(long high, long low) {

		static Digest of(String text) {
			try {
				ByteBuffer hash = ByteBuffer
					.wrap(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
				return new Digest(hash.getLong(), hash.getLong());
			}
			catch (NoSuchAlgorithmException ex) {
				throw new IllegalStateException("SHA-256 is not available in this JVM", ex);
			}
		}

	}

	/**
	 * Record that the group is bootstrapped.
	 * @param id the group ID
	 * @param lost selects the messages to drop from now on
	 */
	void markBootstrapped(UUID id, Predicate<PeerMessage> lost) {
		this.groupId = id;
		this.noise = lost;
	}

	PeerMessage message(int number) {
		return this.messages.get(number).message();
	}

	int receiver(int message) {
		return this.messages.get(message).to();
	}

	int messages() {
		return this.messages.size();
	}

	/**
	 * Return the type names of all messages.
	 */
	Set<String> types() {
		Set<String> types = new TreeSet<>();
		this.messages.forEach((sent) -> types.add(sent.message().getClass().getSimpleName()));
		return types;
	}

	int size() {
		return this.states.size();
	}

	/**
	 * Return the state and the sent messages of a newly started process.
	 * @param memberId the member
	 * @param incarnation the sequence number of the process
	 * @return the transition to the initial state
	 */
	Transition start(int memberId, int incarnation) {
		Step start = new Step(Kind.RESTART, memberId, incarnation);
		Transition known = this.starts.get(start);
		if (known == null) {
			known = transition(started(memberId, incarnation), memberId, incarnation, null, null);
			this.starts.put(start, known);
		}
		return known;
	}

	/**
	 * Return the effect of a step on a replica.
	 * @param from the state before the step
	 * @param step the step
	 * @return the resulting state and the sent messages
	 */
	Transition step(LocalState from, Step step) {
		if (step.kind() == Kind.RESTART) {
			return start(from.memberId(), from.incarnation() + 1);
		}
		Transition known = from.transitions().get(step);
		if (known == null) {
			ReplicaRun run = take(from);
			run.clearOutputs();
			play(run, step);
			known = transition(run, from.memberId(), from.incarnation(), from, step);
			from.transitions().put(step, known);
			this.runs.put(known.next(), run);
		}
		return known;
	}

	/**
	 * Return the effect of delivering a message to a replica.
	 */
	Transition delivery(LocalState from, int message) {
		Transition known = from.transitions().delivery(message);
		return (known != null) ? known : step(from, new Step(Kind.DELIVER, from.memberId(), message));
	}

	/**
	 * Return a replica in the given state. Most steps change nothing, so a cached replica
	 * can often be reused.
	 */
	private ReplicaRun take(LocalState state) {
		ReplicaRun run = this.runs.remove(state);
		return (run != null) ? run : replay(state);
	}

	/**
	 * Create a replica in the given state by replaying the known path to it.
	 */
	ReplicaRun replay(LocalState state) {
		Deque<Step> steps = new ArrayDeque<>();
		for (LocalState at = state; at != null; at = at.before()) {
			if (at.step() != null) {
				steps.addFirst(at.step());
			}
		}
		ReplicaRun run = started(state.memberId(), state.incarnation());
		for (Step step : steps) {
			play(run, step);
		}
		return run;
	}

	/**
	 * Create and start a replica.
	 */
	ReplicaRun started(int memberId, int incarnation) {
		ReplicaRun run = new ReplicaRun(this.members, memberId, incarnation, this.contacts);
		run.start();
		return run;
	}

	/**
	 * Apply a step other than a restart to a replica.
	 */
	void play(ReplicaRun run, Step step) {
		switch (step.kind()) {
			case DELIVER -> run.deliver(message(step.argument()));
			case SUBMIT -> run.submit(request(step.argument()));
			case HEARTBEAT -> run.advanceClock(2 * ReplicaRun.HEARTBEAT_NANOS);
			case TIMEOUT -> run.advanceClock(ReplicaRun.LONGEST_NANOS + 1);
			case RESTART -> throw new IllegalArgumentException("A restart starts a new incarnation");
		}
	}

	private Request request(int number) {
		Operation operation = (number == 0) ? Operation.REGISTER : Operation.COMMAND;
		return new Request(this.groupId, CLIENT, (number == 0) ? 0 : 1, number, 0, 1, operation,
				("command " + number).getBytes(StandardCharsets.UTF_8));
	}

	/**
	 * Capture the outcome of a step.
	 */
	Transition transition(ReplicaRun run, int memberId, int incarnation, @Nullable LocalState from,
			@Nullable Step step) {
		Digest digest = Digest.of(memberId + " " + incarnation + " " + run.fingerprint());
		LocalState next = this.states.get(digest);
		if (next == null) {
			next = new LocalState(this.states.size(), memberId, incarnation, from, step, run);
			this.states.put(digest, next);
		}
		int[] sent = run.sent()
			.stream()
			.filter((message) -> !this.noise.test(message.message()))
			.mapToInt(this::number)
			.distinct()
			.toArray();
		return new Transition(next, sent, run.replies());
	}

	private int number(Sent sent) {
		return this.messageNumbers.computeIfAbsent(sent.to() + " " + Fingerprint.of(sent.message()), (key) -> {
			this.messages.add(sent);
			return this.messages.size() - 1;
		});
	}

	/**
	 * Describe a step for display.
	 * @return a one-line description
	 */
	String describe(Step step) {
		String member = "member " + step.memberId();
		return switch (step.kind()) {
			case DELIVER -> deliver(step);
			case SUBMIT -> "the client submits command " + step.argument() + " to " + member;
			case HEARTBEAT -> "two heartbeat intervals pass at " + member;
			case TIMEOUT -> "all timeouts elapse at " + member;
			case RESTART -> member + " crashes and restarts without state";
		};
	}

	private String deliver(Step step) {
		PeerMessage message = message(step.argument());
		String text = Fingerprint.of(message);
		return "from " + message.header().from() + " to " + step.memberId() + ": "
				+ ((text.length() > 220) ? text.substring(0, 220) : text);
	}

}
