package dev.viewstamped.internal.shard.model;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.map.Ownership;
import dev.viewstamped.internal.map.Ownership.Holder;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.shard.model.ShardDescription.LockSummary;
import dev.viewstamped.internal.shard.model.ShardMessage.Lock;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ShardDescription}.
 */
class ShardDescriptionTests {

	private final StateMaps trees = new StateMaps();

	@Test
	void moveIsListedEvenIfManyLocksAreOlder() {
		for (int opNumber = 1; opNumber <= 12; opNumber++) {
			grant(opNumber, "transfer", List.of(Partition.of("account" + opNumber).prefix()));
		}
		grant(13, "vr.move", List.of(Partition.slotPrefix(1), Partition.slotPrefix(2)));
		ShardDescription description = ShardDescription.of(new ShardState(this.trees::entries, 0, null, null), 0, 0);
		assertThat(description.locks()).isEqualTo(13);
		assertThat(description.oldestLocks()).hasSize(10)
			.first()
			.isEqualTo(new LockSummary("transfer", 1, Instant.ofEpochSecond(0, 1), false, 1));
		assertThat(description.moves())
			.containsExactly(new LockSummary("vr.move", 1, Instant.ofEpochSecond(0, 13), true, 2));
	}

	private void grant(long opNumber, String command, List<byte[]> prefixes) {
		Holder holder = new Holder(new UUID(0, -opNumber), opNumber, opNumber);
		Lock lock = new Lock(holder.attempt(), 1, new UUID(1, 1), command, 1, prefixes, 0, null);
		this.trees.map(ShardState.LOCKS)
			.put(ShardState.keyOf(holder.attempt()), ShardState.encodeLock(holder, 0, lock));
		prefixes.forEach((prefix) -> this.trees.map(Ownership.LOCKED).put(prefix, holder.encode()));
	}

}
