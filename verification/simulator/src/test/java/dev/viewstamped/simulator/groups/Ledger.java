package dev.viewstamped.simulator.groups;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.internal.map.CurrentHandler;
import dev.viewstamped.internal.map.ReplicatedMaps;
import org.jspecify.annotations.Nullable;

/**
 * The application of the runs with several groups. Each partition has a list, to which
 * commands append their unique tokens. Each token also decides how the partition's rows,
 * index and notes change, so the list tells what those must be ({@link Details#after}).
 */
public final class Ledger {

	/** The name of the list in the global state. */
	static final String GLOBAL = "global";

	static final String LISTS = "lists";

	static final String NOTES = "notes";

	/** Marks the keys whose rows are too large for the reply to a lock. */
	static final String LARGE_ROWS = "R";

	/** Marks the keys whose list is too large for the reply to a lock. */
	static final String LARGE_LIST = "L";

	private static final int POSITIONS = 12;

	private static final int DELETED_RANGE = 4;

	private static final int TAGS = 3;

	private static final String ROW_PADDING = "r".repeat(1500);

	private static final String LIST_PADDING = "l".repeat(4200);

	private static final int OVERSIZED_BYTES = 1_100_000;

	private final PartitionedMap<String, Tokens> lists;

	private final PartitionedMap<Position, Row> rows;

	private final ReplicatedIndex<Integer, Position, Row> rowsByTag;

	private final PartitionedMap<Position, String> notes;

	private final ReplicatedMap<String, Tokens> globals;

	private final CurrentHandler handlers;

	Ledger(ReplicatedMaps state) {
		this.handlers = state.handlers();
		this.lists = state.partitionedMap(LISTS, String.class, Tokens.class);
		this.rows = state.partitionedMap("rows", Position.class, Row.class);
		this.rowsByTag = this.rows.index("tag", Integer.class, (row) -> tagOf(row.token()));
		this.notes = state.partitionedMap(NOTES, Position.class, String.class);
		this.globals = state.map(GLOBAL, String.class, Tokens.class);
	}

	@ReplicatedCommand
	public Seen update(Update command) throws Refusal {
		return run(command.keys(), command.plan(), null);
	}

	@ReplicatedCommand
	public Seen updateOnce(UpdateOnce command) {
		return run(command.keys(), command.plan(), null);
	}

	@ReplicatedCommand
	public Seen updateBoth(UpdateBoth command) {
		return run(command.keys(), command.plan(), null);
	}

	@ReplicatedCommand
	public Seen updateGlobal(UpdateGlobal command) {
		return run(List.of(), command.plan(), null);
	}

	@ReplicatedCommand
	public Seen schedule(Schedule command, CommandContext context) {
		Instant due = context.time().plusMillis(command.delayMillis());
		return run(command.keys(), command.plan(),
				context.schedule(due, new Update(command.timerKeys(), command.timerPlan())));
	}

	@ReplicatedCommand
	public Seen scheduleGlobal(ScheduleGlobal command, CommandContext context) {
		Instant due = context.time().plusMillis(command.delayMillis());
		return run(command.keys(), command.plan(),
				context.schedule(due, new UpdateBoth(command.timerKeys(), command.timerPlan())));
	}

	/**
	 * Cancel a timer, and carry out the plan only if that was in time.
	 */
	@ReplicatedCommand
	public Seen cancel(Cancel command, CommandContext context) {
		return context.cancel(command.timer()) ? run(command.keys(), command.plan(), null) : new Seen(List.of(), null);
	}

	@ReplicatedQuery
	public Seen look(Look query) {
		return new Seen(query.keys().stream().map((key) -> contents(key, query.detailed())).toList(), null);
	}

	@ReplicatedQuery
	public Seen lookAtBoth(LookAtBoth query) {
		return new Seen(
				Stream.concat(query.keys().stream(), Stream.of(GLOBAL)).map((key) -> contents(key, false)).toList(),
				null);
	}

	@ReplicatedQuery
	public Seen scan(Scan query) {
		return new Seen(this.lists.entries().map((entry) -> contents(entry.getKey(), false)).toList(), null);
	}

	private Seen run(List<String> keys, Plan plan, @Nullable UUID timer) {
		List<Contents> seen = plan.reads(keys).stream().map((key) -> contents(key, plan.detailed())).toList();
		plan.writes(keys).forEach((key) -> write(key, plan.token()));
		if (plan.ending() == Ending.THROW) {
			throw new Refusal("as planned");
		}
		if (plan.ending() == Ending.OVERSIZED) {
			String half = "o".repeat(OVERSIZED_BYTES / 2);
			String last = keys.get(plan.written() - 1);
			this.notes.put(new Position(last, -1), half, Duration.ofMillis(1));
			this.notes.put(new Position(last, -2), half, Duration.ofMillis(1));
		}
		return new Seen(seen, timer);
	}

	private void write(String key, int token) {
		ReplicatedMap<String, Tokens> map = key.equals(GLOBAL) ? this.globals : this.lists;
		List<Integer> tokens = new ArrayList<>(tokensIn(map, key));
		tokens.add(token);
		map.put(key, new Tokens(tokens, key.startsWith(LARGE_LIST) ? LIST_PADDING : ""));
		this.handlers.command().publish(new Appended(key, tokens.size()));
		if (key.equals(GLOBAL)) {
			return;
		}
		int position = positionOf(token);
		if (deletes(token)) {
			this.rows.range(new Position(key, position), new Position(key, position + DELETED_RANGE))
				.keys()
				.toList()
				.forEach(this.rows::remove);
		}
		else {
			this.rows.put(new Position(key, position), new Row(token, key.startsWith(LARGE_ROWS) ? ROW_PADDING : ""));
		}
		if (leavesNote(token)) {
			this.notes.put(new Position(key, token), "lasting", Duration.ofHours(1));
		}
		else if (leavesBriefNote(token)) {
			this.notes.put(new Position(key, token), "brief", lifeOfBriefNote(token));
		}
	}

	private Contents contents(String key, boolean detailed) {
		if (key.equals(GLOBAL)) {
			return new Contents(key, tokensIn(this.globals, key), List.of(), null);
		}
		List<Integer> notes = this.notes.partition(key).map((entry) -> entry.getKey().number()).toList();
		return new Contents(key, tokensIn(this.lists, key), notes.stream().filter(Ledger::leavesBriefNote).toList(),
				detailed ? new Details(this.rows.partition(key).map((entry) -> entry.getValue().token()).toList(),
						this.rowsByTag.inPartition(key).all().values().map(Row::token).toList(),
						notes.stream().filter(Ledger::leavesNote).toList()) : null);
	}

	private static List<Integer> tokensIn(ReplicatedMap<String, Tokens> map, String key) {
		Tokens list = map.get(key);
		return (list != null) ? list.tokens() : List.of();
	}

	private static int positionOf(int token) {
		return token * 5 % POSITIONS;
	}

	private static boolean deletes(int token) {
		return token % 5 == 0;
	}

	private static int tagOf(int token) {
		return token / POSITIONS % TAGS;
	}

	/**
	 * Return whether a token leaves a note that outlasts the run.
	 */
	static boolean leavesNote(int token) {
		return token % 7 == 0;
	}

	/**
	 * Return whether a token leaves a note that expires during the run.
	 */
	static boolean leavesBriefNote(int token) {
		return token % 7 > 0 && token % 7 < 4;
	}

	static Duration lifeOfBriefNote(int token) {
		return Duration.ofMillis(1 + token * 151 % 400);
	}

	/**
	 * What a command does. It first reads all that it names, and then writes.
	 *
	 * @param token the token to append
	 * @param written how many of its keys it writes, beginning with the first
	 * @param global what it does with the global list
	 * @param detailed whether it also reads the rows, the index and the notes
	 * @param ending what it does last
	 */
	record Plan(int token, int written, Access global, boolean detailed, Ending ending) {

		List<String> reads(List<String> keys) {
			return (this.global != Access.NONE) ? withGlobal(keys) : keys;
		}

		List<String> writes(List<String> keys) {
			List<String> first = keys.subList(0, this.written);
			return (this.global == Access.WRITE) ? withGlobal(first) : first;
		}

		private static List<String> withGlobal(List<String> keys) {
			return Stream.concat(keys.stream(), Stream.of(GLOBAL)).toList();
		}

	}

	enum Access {

		NONE, READ, WRITE

	}

	enum Ending {

		RETURN, THROW,

		/** Write more to the last of the written partitions than fits into a command. */
		OVERSIZED

	}

	record Update(@PartitionKey List<String> keys, Plan plan) implements Command<Seen> {
	}

	record UpdateOnce(@IdempotencyKey String id, @PartitionKey List<String> keys, Plan plan) implements Command<Seen> {
	}

	@UsesGlobalState
	record UpdateBoth(@PartitionKey List<String> keys, Plan plan) implements Command<Seen> {
	}

	record UpdateGlobal(Plan plan) implements Command<Seen> {
	}

	record Schedule(@PartitionKey List<String> keys, Plan plan, List<String> timerKeys, Plan timerPlan,
			int delayMillis) implements Command<Seen> {
	}

	@UsesGlobalState
	record ScheduleGlobal(@PartitionKey List<String> keys, Plan plan, List<String> timerKeys, Plan timerPlan,
			int delayMillis) implements Command<Seen> {
	}

	record Cancel(@PartitionKey List<String> keys, Plan plan, UUID timer) implements Command<Seen> {
	}

	record Look(@PartitionKey List<String> keys, boolean detailed) implements Query<Seen> {
	}

	@UsesGlobalState
	record LookAtBoth(@PartitionKey List<String> keys) implements Query<Seen> {
	}

	record Scan() implements Query<Seen> {
	}

	record Tokens(List<Integer> tokens, String padding) {
	}

	/**
	 * The event of an append.
	 *
	 * @param number the new length of the list
	 */
	record Appended(String key, int number) {
	}

	record Position(String key, int number) {
	}

	record Row(int token, String padding) {
	}

	/**
	 * What a call has read, and the timer that it has scheduled.
	 */
	record Seen(List<Contents> contents, @Nullable UUID timer) {
	}

	record Contents(String key, List<Integer> tokens, List<Integer> briefNotes, @Nullable Details details) {
	}

	/**
	 * The tokens in the other maps of a partition.
	 */
	record Details(List<Integer> rows, List<Integer> rowsByTag, List<Integer> lastingNotes) {

		/**
		 * Return the details of a partition with the given list.
		 */
		static Details after(List<Integer> tokens) {
			TreeMap<Integer, Integer> rows = new TreeMap<>();
			for (int token : tokens) {
				if (deletes(token)) {
					rows.subMap(positionOf(token), positionOf(token) + DELETED_RANGE).clear();
				}
				else {
					rows.put(positionOf(token), token);
				}
			}
			return new Details(List.copyOf(rows.values()),
					rows.values().stream().sorted(Comparator.comparingInt(Ledger::tagOf)).toList(),
					tokens.stream().filter(Ledger::leavesNote).sorted().toList());
		}

	}

	/**
	 * The only failure that the handlers are meant to have.
	 */
	@SuppressWarnings("serial")
	public static final class Refusal extends RuntimeException {

		public Refusal(String message) {
			super(message, null, false, false);
		}

	}

}
