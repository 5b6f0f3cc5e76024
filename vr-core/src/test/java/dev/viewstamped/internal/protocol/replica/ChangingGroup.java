package dev.viewstamped.internal.protocol.replica;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.GroupFound;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.Join;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.protocol.message.OperatorReply.Outcome;
import dev.viewstamped.internal.protocol.message.OperatorRequest;
import dev.viewstamped.internal.protocol.message.QueryRequest;
import dev.viewstamped.internal.protocol.message.Reply;
import dev.viewstamped.internal.protocol.message.Request;
import dev.viewstamped.internal.protocol.model.Build;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.GroupChange.Phase;
import dev.viewstamped.internal.protocol.model.GroupLocation;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaLimits;
import dev.viewstamped.internal.protocol.replica.options.ReplicaOptions;
import dev.viewstamped.internal.protocol.replica.options.ReplicaTiming;
import dev.viewstamped.internal.protocol.replica.options.UpgradeOptions;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A reconfigurable test group with helpers for client and operator requests. The process
 * with ID n has the address {@code hn:1}.
 */
public final class ChangingGroup extends TickedProcesses {

	public static final int MAX_IN_FLIGHT = 64;

	private static final UUID CLIENT = new UUID(7, 7);

	private final CheckpointOptions checkpoints;

	private final Configuration first;

	/** The build that each member runs the next time it is started. */
	private final Map<Integer, Build> builds = new HashMap<>();

	private long session;

	private long requestNumber;

	private long operatorNumber;

	public ChangingGroup(int size, CheckpointOptions checkpoints) {
		this.checkpoints = checkpoints;
		List<Member> members = new ArrayList<>();
		for (int i = 0; i < size; i++) {
			members.add(new Member(i, address(i)));
		}
		this.first = new Configuration(0, members);
	}

	public static ChangingGroup ofThree() {
		return new ChangingGroup(3, Checkpointing.never()).bootstrapped();
	}

	static String address(int id) {
		return "h" + id + ":1";
	}

	public static List<String> addresses(int... ids) {
		List<String> addresses = new ArrayList<>();
		for (int id : ids) {
			addresses.add(address(id));
		}
		return addresses;
	}

	/**
	 * Set the release that a member runs from its next start.
	 */
	public ChangingGroup with(int id, String release) {
		this.builds.put(id, new Build(Versions.FIRST, release));
		return this;
	}

	public static ChangingGroup ofFive() {
		return new ChangingGroup(5, Checkpointing.never()).bootstrapped();
	}

	public ChangingGroup bootstrapped() {
		for (Member member : this.first.members()) {
			start(member.memberId(), options(member.memberId()));
		}
		runUntil(() -> this.first.members().stream().allMatch((member) -> isNormal(member.memberId())));
		send(primary(), new Request(Header.NO_GROUP, CLIENT, 0, 0, 0, 1, Operation.REGISTER, new byte[0]));
		runUntil(() -> latest(Reply.class) != null);
		Reply registered = latest(Reply.class);
		this.session = (registered != null) ? registered.viewstamp().opNumber() : 0;
		return this;
	}

	private ReplicaOptions options(int id) {
		return new ReplicaOptions(id, new UUID(0, nextProcessNumber()), this.first, true,
				new ReplicaTiming(TIMEOUT_NANOS / 10, TIMEOUT_NANOS, false),
				new ReplicaLimits(MAX_IN_FLIGHT, 10, 1 << 16, 32, 8, 1 << 16, 0, 1 << 16, 2_000_000_000),
				this.checkpoints)
			.withUpgrades(new UpgradeOptions(this.builds.getOrDefault(id, Build.OLDEST), UpgradeOptions.NEVER, false));
	}

	/**
	 * Start a joining process at the address for the given ID, and wait until it is a
	 * standby.
	 * @param via the replica that receives the join request
	 * @return the assigned member ID
	 */
	public int join(int address, int via) {
		UUID processId = new UUID(1, nextProcessNumber());
		Standby[] found = new Standby[1];
		clearReplies();
		long[] requestedNanos = { nowNanos() - TIMEOUT_NANOS };
		runUntil(() -> {
			if (nowNanos() - requestedNanos[0] > 20 * TICK_NANOS) {
				requestedNanos[0] = nowNanos();
				Standby before = locate(via).location().membership().standbyAt(address(address));
				send(via, new Join(processId, address(address), processId,
						(before != null) ? before.processId() : Join.NO_PROCESS, false));
			}
			GroupFound location = latest(GroupFound.class);
			found[0] = (location != null) ? location.location().membership().standbyAt(address(address)) : null;
			return found[0] != null && found[0].processId().equals(processId);
		});
		GroupFound location = Objects.requireNonNull(latest(GroupFound.class));
		int id = found[0].memberId();
		start(id, options(0).withStart(options(0).start().inGroup(location.location(), id, processId)));
		return id;
	}

	/**
	 * Join a standby for each of the given IDs, and wait until all of them have caught
	 * up.
	 */
	public void warmStandbys(int... ids) {
		for (int id : ids) {
			assertThat(join(id, primary())).isEqualTo(id);
		}
		runUntil(() -> {
			for (int id : ids) {
				if (!hasCaughtUp(id)) {
					return false;
				}
			}
			return true;
		});
		// Their next pings say that they have caught up
		run(2 * TIMEOUT_NANOS / 10);
	}

	/**
	 * Start a new incarnation of a member without its state.
	 */
	public void restart(int id, int via) {
		UUID processId = new UUID(1, nextProcessNumber());
		start(id, options(0).withStart(options(0).start().inGroup(locate(via).location(), id, processId)));
	}

	public GroupFound locate(int via) {
		clearReplies();
		send(via, new LocateGroup(CLIENT));
		return Objects.requireNonNull(latest(GroupFound.class));
	}

	/**
	 * Restart a member with only the settings of the initial configuration.
	 */
	public void restart(int id) {
		start(id, options(id));
	}

	/**
	 * Restart a member with different upgrade options.
	 */
	public void begin(int id, UpgradeOptions upgrades) {
		start(id, options(id).withUpgrades(upgrades));
	}

	/**
	 * Start a new incarnation of a member at the given group location.
	 */
	public void restartIn(GroupLocation location, int id) {
		start(id, options(0).withStart(options(0).start().inGroup(location, id, new UUID(1, nextProcessNumber()))));
	}

	/**
	 * Execute commands sequentially.
	 */
	public void write(int count) {
		for (int i = 0; i < count; i++) {
			long number = begin(primary());
			runUntil(() -> replied(number));
		}
	}

	/**
	 * Send the next command to a replica.
	 * @return the request number
	 */
	public long begin(int via) {
		long number = ++this.requestNumber;
		send(via, number);
		return number;
	}

	/**
	 * Send or resend the command with the given request number.
	 */
	public void send(int via, long number) {
		byte[] command = ("k" + number % 10 + "=" + number).getBytes(StandardCharsets.UTF_8);
		send(via, new Request(report(via).groupId(), CLIENT, this.session, number, number - 1, 1, Operation.COMMAND,
				command));
	}

	/**
	 * Send a command that only the newest release supports.
	 * @return the request number
	 */
	public long submitNewCommand(int via) {
		long number = ++this.requestNumber;
		send(via, new Request(report(via).groupId(), CLIENT, this.session, number, number - 1, 1, Operation.COMMAND,
				"new=1".getBytes(StandardCharsets.UTF_8)));
		return number;
	}

	public boolean replied(long number) {
		return replies().stream()
			.anyMatch((message) -> message instanceof Reply reply && reply.requestNumber() == number);
	}

	public void query(int via) {
		query(via, "k1");
	}

	public void query(int via, String key) {
		send(via, new QueryRequest(CLIENT, ++this.operatorNumber, Consistency.LINEARIZABLE, 0, 1000,
				key.getBytes(StandardCharsets.UTF_8)));
	}

	/**
	 * Send a reconfiguration request to a replica without waiting for the reply.
	 * @return the request number
	 */
	public long submitChange(int via, long expectedEpoch, Collection<String> members) {
		long number = ++this.operatorNumber;
		send(via,
				new OperatorRequest(CLIENT, number, OperatorCommand.RECONFIGURE, expectedEpoch, List.copyOf(members)));
		return number;
	}

	public OperatorReply change(int via, long expectedEpoch, Collection<String> members) {
		return await(submitChange(via, expectedEpoch, members));
	}

	/**
	 * Request a reconfiguration that sets or removes the limit of the replication quorum.
	 */
	public OperatorReply change(int via, long expectedEpoch, List<String> members, int replicationQuorumMax) {
		long number = ++this.operatorNumber;
		send(via, new OperatorRequest(CLIENT, number, OperatorCommand.RECONFIGURE, expectedEpoch, members,
				replicationQuorumMax));
		return await(number);
	}

	/**
	 * Reconfigure the group and wait until the reconfiguration is complete.
	 */
	public void complete(long expectedEpoch, Collection<String> members) {
		assertThat(change(primary(), expectedEpoch, members).outcome()).isEqualTo(Outcome.ACCEPTED);
		runUntil(() -> hasPrimaryIn(expectedEpoch + 1)
				&& report(primary()).membership().change().phase() == Phase.COMPLETE);
	}

	public OperatorReply command(int via, OperatorCommand command, String... members) {
		long number = ++this.operatorNumber;
		send(via, new OperatorRequest(CLIENT, number, command, 0, List.of(members)));
		return await(number);
	}

	public OperatorReply await(long number) {
		OperatorReply[] reply = new OperatorReply[1];
		runUntil(() -> {
			reply[0] = operatorReply(number);
			return reply[0] != null;
		});
		return reply[0];
	}

	@Nullable OperatorReply operatorReply(long number) {
		for (ClientMessage message : replies()) {
			if (message instanceof OperatorReply reply && reply.number() == number) {
				return reply;
			}
		}
		return null;
	}

}
