package dev.viewstamped.internal.service.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.ReplicatedState;
import dev.viewstamped.internal.protocol.state.Snapshot;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A group of service replicas that apply the same entries. Any replica can be the
 * primary, and each can run a different release. After every command, their states are
 * identical byte for byte.
 */
public final class ServiceGroup {

	private final List<ServiceReplica> copies = new ArrayList<>();

	private int primary;

	private long opNumber;

	/**
	 * Create a group of two empty replicas.
	 * @param release a factory for the handler bean
	 */
	public ServiceGroup(Function<ReplicatedState, Object> release) {
		this(release, release);
	}

	/**
	 * Create a group of two empty replicas.
	 * @param first a factory for the handler bean of the first replica, which is the
	 * primary
	 * @param second a factory for the handler bean of the second replica
	 */
	ServiceGroup(Function<ReplicatedState, Object> first, Function<ReplicatedState, Object> second) {
		this.copies.add(new ServiceReplica(first));
		this.copies.add(new ServiceReplica(second));
	}

	/**
	 * Make the given replica execute subsequent commands.
	 */
	void makePrimary(int copy) {
		copy(copy).service().forgetAppended();
		this.primary = copy;
	}

	/**
	 * Restart a replica and restore its state from the other one.
	 * @param release a factory for the handler bean
	 */
	void restart(int copy, Function<ReplicatedState, Object> release) {
		Snapshot state = copy(1 - copy).checkpoint().snapshot();
		this.copies.set(copy, new ServiceReplica(release));
		copy(copy).service().restore(this.opNumber, state);
	}

	/**
	 * Advance time by one microsecond per op-number.
	 */
	void pass(long opNumbers) {
		this.opNumber += opNumbers;
	}

	ServiceReplica copy(int copy) {
		return this.copies.get(copy);
	}

	public <R> @Nullable R execute(Command<R> command) {
		ServiceReplica executing = copy(this.primary);
		return executing.decode(command, execute(executing.payload(command)));
	}

	/**
	 * Execute a command in the encoded form that clients send.
	 * @return the reply for the client
	 */
	byte[] execute(byte[] command) {
		byte[] payload = copy(this.primary).execute(++this.opNumber, command);
		List<byte[]> replies = this.copies.stream().map((copy) -> copy.apply(this.opNumber, payload)).toList();
		assertThat(replies).allSatisfy((reply) -> assertThat(reply).isEqualTo(replies.get(0)));
		assertThat(copy(0).checkpoint().digest()).isEqualTo(copy(1).checkpoint().digest());
		return replies.get(0);
	}

	/**
	 * Run a query on all replicas and verify that the results are equal.
	 */
	<R> @Nullable R query(Query<R> query) {
		R answer = copy(0).query(query);
		assertThat(copy(1).query(query)).isEqualTo(answer);
		return answer;
	}

}
