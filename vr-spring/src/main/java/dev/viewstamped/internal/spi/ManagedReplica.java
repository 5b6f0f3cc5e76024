package dev.viewstamped.internal.spi;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.internal.protocol.message.OperatorCommand;
import dev.viewstamped.internal.protocol.message.OperatorReply;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.platform.ReplicaView;
import org.jspecify.annotations.Nullable;

/**
 * The local replica, as a platform watches it and changes its group.
 */
public final class ManagedReplica {

	private final VrNode node;

	public ManagedReplica(VrNode node) {
		this.node = node;
	}

	/**
	 * Return a recent view of the replica, or {@code null} in client mode. Never blocks.
	 */
	public @Nullable ReplicaView view() {
		return this.node.report().replicaView();
	}

	/**
	 * Ask the primary to change the members of the group (VR Revisited §7). Never blocks.
	 * @param expectedEpoch the epoch that the reconfiguration ends
	 * @param members the addresses of all members of the next epoch
	 * @return a future for the reason of a refusal, which is empty if the primary has
	 * accepted. It fails if no primary responds in time, and the change may then still
	 * happen
	 */
	public CompletableFuture<Optional<String>> reconfigure(long expectedEpoch, List<String> members, Duration timeout) {
		return this.node.operate(OperatorCommand.RECONFIGURE, expectedEpoch, members, timeout)
			.thenApply((reply) -> (reply.outcome() == OperatorReply.Outcome.ACCEPTED) ? Optional.empty()
					: Optional.of(reply.message()));
	}

}
