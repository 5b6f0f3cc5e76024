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
 * Copies of a service that apply the same entries. Any of them can be the primary, and
 * any can run another release. After each command all have the same state, byte for byte.
 */
public final class ServiceGroup {

	private final List<ServiceReplica> copies = new ArrayList<>();

	private int primary;

	private long opNumber;

	/**
	 * Create a group of two copies without state.
	 * @param release creates the bean with the handlers
	 */
	public ServiceGroup(Function<ReplicatedState, Object> release) {
		this(release, release);
	}

	/**
	 * Create a group of two copies without state.
	 * @param first creates the bean of the first copy, which is the primary
	 * @param second creates the bean of the second copy
	 */
	ServiceGroup(Function<ReplicatedState, Object> first, Function<ReplicatedState, Object> second) {
		this.copies.add(new ServiceReplica(first));
		this.copies.add(new ServiceReplica(second));
	}

	/**
	 * Let a copy execute the commands from now on.
	 */
	void makePrimary(int copy) {
		copy(copy).service().forgetAppended();
		this.primary = copy;
	}

	/**
	 * Restart a copy, which takes the state of another one.
	 * @param release creates the bean with the handlers
	 */
	void restart(int copy, Function<ReplicatedState, Object> release) {
		Snapshot state = copy(1 - copy).checkpoint().snapshot();
		this.copies.set(copy, new ServiceReplica(release));
		copy(copy).service().restore(this.opNumber, state);
	}

	/**
	 * Let time pass, a microsecond for each op-number.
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
	 * Execute a command as clients send it.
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
	 * Ask all copies, which must answer alike.
	 */
	<R> @Nullable R query(Query<R> query) {
		R answer = copy(0).query(query);
		assertThat(copy(1).query(query)).isEqualTo(answer);
		return answer;
	}

}
