package dev.viewstamped.internal.handler.execution;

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

	private final List<ServiceReplica> replicas = new ArrayList<>();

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
	public ServiceGroup(Function<ReplicatedState, Object> first, Function<ReplicatedState, Object> second) {
		this.replicas.add(new ServiceReplica(first));
		this.replicas.add(new ServiceReplica(second));
	}

	/**
	 * Make the given replica execute subsequent commands.
	 */
	public void makePrimary(int replica) {
		replica(replica).service().forgetAppended();
		this.primary = replica;
	}

	/**
	 * Restart a replica and restore its state from the other one.
	 * @param release a factory for the handler bean
	 */
	public void restart(int replica, Function<ReplicatedState, Object> release) {
		Snapshot state = replica(1 - replica).checkpoint().snapshot();
		this.replicas.set(replica, new ServiceReplica(release));
		replica(replica).service().restore(this.opNumber, state);
	}

	/**
	 * Advance time by one microsecond per op-number.
	 */
	public void advance(long opNumbers) {
		this.opNumber += opNumbers;
	}

	public ServiceReplica replica(int replica) {
		return this.replicas.get(replica);
	}

	public <R> @Nullable R execute(Command<R> command) {
		ServiceReplica executing = replica(this.primary);
		return executing.decode(command, execute(executing.payload(command)));
	}

	/**
	 * Execute a command in the encoded form that clients send.
	 * @return the reply for the client
	 */
	public byte[] execute(byte[] command) {
		byte[] payload = replica(this.primary).execute(++this.opNumber, command);
		List<byte[]> replies = this.replicas.stream().map((replica) -> replica.apply(this.opNumber, payload)).toList();
		assertThat(replies).allSatisfy((reply) -> assertThat(reply).isEqualTo(replies.get(0)));
		assertThat(replica(0).checkpoint().digest()).isEqualTo(replica(1).checkpoint().digest());
		return replies.get(0);
	}

	/**
	 * Run a query on all replicas and verify that the results are equal.
	 */
	public <R> @Nullable R query(Query<R> query) {
		R result = replica(0).query(query);
		assertThat(replica(1).query(query)).isEqualTo(result);
		return result;
	}

}
