package dev.viewstamped.internal.node;

import java.util.UUID;
import java.util.concurrent.CompletableFuture;

import dev.viewstamped.internal.protocol.client.ClientNetwork;
import dev.viewstamped.internal.protocol.message.ClientMessage;
import dev.viewstamped.internal.protocol.message.GroupFound;
import dev.viewstamped.internal.protocol.message.LocateGroup;
import dev.viewstamped.internal.protocol.replica.options.PolicyTiming;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.storage.SetAside;
import org.jspecify.annotations.Nullable;

/**
 * Looks for a group with a quorum before a repair gives up a directory. It asks as a
 * joining process would, so an answer is recent, and comes from a group that this process
 * can join.
 */
final class RepairRequest {

	private final CompletableFuture<RepairResult> result = new CompletableFuture<>();

	private final ClientNetwork network;

	private final Time time;

	private final UUID client;

	private final long startedNanos;

	private long nextRequestNanos;

	private @Nullable GroupFound found;

	RepairRequest(ClientNetwork network, Time time, UUID client) {
		this.network = network;
		this.time = time;
		this.client = client;
		this.startedNanos = time.monotonicNanos();
		this.nextRequestNanos = this.startedNanos;
	}

	void tick() {
		if (this.time.monotonicNanos() - this.nextRequestNanos >= 0) {
			this.nextRequestNanos += PolicyTiming.SEARCH_INTERVAL_NANOS;
			for (int target = 0; target < this.network.targets(); target++) {
				if (this.network.isConnected(target)) {
					this.network.send(target, new LocateGroup(this.client));
				}
			}
		}
	}

	void onMessage(ClientMessage message) {
		if (message instanceof GroupFound it && it.client().equals(this.client) && it.serving()) {
			this.found = it;
		}
	}

	boolean hasEnded() {
		return this.found != null || this.time.monotonicNanos() - this.startedNanos >= PolicyTiming.PATIENCE_NANOS;
	}

	/** Return why the directory must stay as it is, or {@code null} if it may go. */
	@Nullable RepairResult refusal(SetAside directory) {
		if (this.found == null) {
			return RepairResult.NO_GROUP;
		}
		long missingBytes = directory.missingBytes(this.found.stateBytes());
		return (missingBytes > 0) ? RepairResult.noRoom(missingBytes) : null;
	}

	CompletableFuture<RepairResult> result() {
		return this.result;
	}

}
