package dev.viewstamped.internal.partitioning;

import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import dev.viewstamped.GroupStatus;
import dev.viewstamped.internal.group.GroupSettings;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.runtime.ReplicaRuntime;
import dev.viewstamped.internal.shard.member.LocalShard;
import org.jspecify.annotations.Nullable;

/**
 * {@link LocalShard} that is backed by the replica of this process.
 */
record ReplicaAsLocalShard(GroupSettings settings, ReplicaRuntime replica) implements LocalShard {

	@Override
	public int number() {
		return this.settings.links().number();
	}

	@Override
	public @Nullable UUID id() {
		return status().groupId();
	}

	@Override
	public boolean isPrimary() {
		return this.replica.monitor().status().isPrimary();
	}

	/**
	 * {@inheritDoc} The addresses are full URIs, since other groups and clients may have
	 * other context paths. Members whose port is not known yet are omitted.
	 */
	@Override
	public List<String> addresses() {
		List<URI> initial = this.settings.addresses().peers();
		return status().members()
			.stream()
			.map((member) -> (member.memberId() < initial.size()) ? initial.get(member.memberId())
					: this.settings.addresses().base(member.address()))
			.filter((address) -> address.getPort() != 0)
			.map(URI::toString)
			.toList();
	}

	private GroupStatus.Replica status() {
		return Objects.requireNonNull(this.replica.monitor().status().replica());
	}

	@Override
	public void execute(Runnable task) {
		this.replica.execute(task);
	}

	@Override
	public void stop(String reason) {
		this.replica.fail(new Condition.GroupReplaced(reason));
	}

}
