package dev.viewstamped.simulator.groups;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

import dev.viewstamped.Command;
import dev.viewstamped.CommandContext;
import dev.viewstamped.IdempotencyKey;
import dev.viewstamped.PartitionKey;
import dev.viewstamped.PartitionedMap;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedCommand;
import dev.viewstamped.ReplicatedQuery;
import dev.viewstamped.ReplicatedState;

import org.springframework.util.Assert;

/**
 * Large values, with which stories reach the quota and the limits on sizes.
 */
public final class Blobs {

	static final String MAP = "blobs";

	private final PartitionedMap<String, String> blobs;

	Blobs(ReplicatedState state) {
		this.blobs = state.partitionedMap(MAP, String.class, String.class);
	}

	@ReplicatedCommand
	public void put(PutBlob command) {
		this.blobs.put(command.keys().get(0), command.letter().repeat(command.length()));
	}

	@ReplicatedCommand
	public void extend(ExtendBlob command) {
		this.blobs.merge(command.keys().get(0), "+", String::concat);
	}

	@ReplicatedCommand
	public int pay(Pay command) {
		return Objects.requireNonNull(this.blobs.merge(command.to(), "+", String::concat)).length();
	}

	@ReplicatedCommand
	public void schedule(SchedulePay command, CommandContext context) {
		context.schedule(context.time(), new Pay(command.from(), command.to()));
	}

	@ReplicatedCommand
	public String echo(EchoBlob command) {
		return "a".repeat(command.length());
	}

	@ReplicatedQuery
	public String join(JoinBlobs query) {
		return query.keys().stream().map(this.blobs::get).collect(Collectors.joining());
	}

	@ReplicatedQuery
	public List<String> list(ListBlobs query) {
		List<String> keys = this.blobs.keys().toList();
		Assert.state(keys.size() == this.blobs.size(), "size() counts other slots");
		return keys;
	}

	record ListBlobs() implements Query<List<String>> {
	}

	/**
	 * Writes to the first partition without reading it, and only declares the others.
	 */
	record PutBlob(@PartitionKey List<String> keys, String letter, int length) implements Command<Void> {
	}

	record EchoBlob(@IdempotencyKey String id, @PartitionKey List<String> keys, int length) implements Command<String> {
	}

	record ExtendBlob(@PartitionKey List<String> keys) implements Command<Void> {
	}

	/**
	 * Adds a letter to the second partition, and returns how many that has.
	 */
	record Pay(@PartitionKey String from, @PartitionKey String to) implements Command<Integer> {
	}

	record SchedulePay(@PartitionKey String from, String to) implements Command<Void> {
	}

	record JoinBlobs(@PartitionKey List<String> keys) implements Query<String> {
	}

}
