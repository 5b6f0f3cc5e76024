package com.example.partitions;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.MapChange;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedEventListener;
import dev.viewstamped.ReplicatedEventListener.Delivery;
import dev.viewstamped.ReplicatedIndex;
import dev.viewstamped.ReplicatedMap;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.ReplicatedValue;
import dev.viewstamped.UsesGlobalState;
import dev.viewstamped.ValueType;

/**
 * Handlers with various declarations, whose bodies the test provides.
 */
class Scripts {

	private final Maps maps;

	private final transient List<String> heard = new CopyOnWriteArrayList<>();

	private transient volatile Function<Maps, ?> script = (maps) -> "";

	Scripts(ReplicatedState state, CommandContext context) {
		PartitionedMap<Line, String> lines = state.partitionedMap("lines", Line.class, String.class);
		this.maps = new Maps(state.partitionedMap("names", String.class, String.class), lines,
				lines.uniqueIndex("text", String.class, (text) -> text),
				state.partitionedMap("ids", UUID.class, new ValueType<List<String>>() {
				}), state.map("rates", String.class, String.class), state.value("motto", String.class, ""), context);
	}

	Maps maps() {
		return this.maps;
	}

	/**
	 * Return the changes of the map {@code lines}.
	 */
	List<String> heard() {
		return this.heard;
	}

	void setScript(Function<Maps, ?> script) {
		this.script = script;
	}

	private String run() {
		return String.valueOf(this.script.apply(this.maps));
	}

	@ReplicatedCommand
	String run(Run command) {
		return run();
	}

	@ReplicatedCommand
	String run(RunGlobal command) {
		return run();
	}

	@ReplicatedCommand
	String run(RunBoth command) {
		return run();
	}

	@ReplicatedCommand
	@UsesGlobalState
	String run(RunBothByHandler command) {
		return run();
	}

	@ReplicatedCommand
	String run(RunOnce command) {
		return run();
	}

	@ReplicatedQuery
	String read(Read query) {
		return run();
	}

	@ReplicatedQuery
	String read(ReadById query) {
		return run();
	}

	@ReplicatedQuery
	String read(ReadAll query) {
		return run();
	}

	@ReplicatedCommand("scripts.arguments")
	public String withArguments(@PartitionKey Line line, Leg leg, @PartitionKey List<UUID> ids) {
		return run();
	}

	@ReplicatedEventListener(map = "lines", delivery = Delivery.EVERY_INSTANCE)
	void changed(MapChange<Line, String> change) {
		this.heard.add(change.key() + "=" + change.after());
	}

	record Maps(PartitionedMap<String, String> names, PartitionedMap<Line, String> lines,
			ReplicatedIndex<String, Line, String> byText, PartitionedMap<UUID, List<String>> ids,
			ReplicatedMap<String, String> rates, ReplicatedValue<String> motto, CommandContext context) {
	}

	record Line(String owner, int number) {
	}

	record Leg(@PartitionKey String owner, String note) {
	}

	record Run(@PartitionKey List<String> keys) implements Command<String> {

		static Run in(String... keys) {
			return new Run(Arrays.asList(keys));
		}

	}

	record RunGlobal() implements Command<String> {
	}

	@UsesGlobalState
	record RunBoth(@PartitionKey String key) implements Command<String> {
	}

	record RunBothByHandler(@PartitionKey String key) implements Command<String> {
	}

	record RunOnce(@IdempotencyKey String id, @PartitionKey Set<String> keys) implements Command<String> {
	}

	record Read(@PartitionKey List<String> keys) implements Query<String> {
	}

	record ReadById(@PartitionKey UUID id) implements Query<String> {
	}

	record ReadAll() implements Query<String> {
	}

}
