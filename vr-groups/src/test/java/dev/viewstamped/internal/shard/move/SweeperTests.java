package dev.viewstamped.internal.shard.move;

import java.util.BitSet;
import java.util.List;

import dev.viewstamped.internal.handler.execution.ServiceReplica;
import dev.viewstamped.internal.map.MapStatus;
import dev.viewstamped.internal.map.PartitionedMaps;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.model.QuotaSource;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.state.Invocation;
import dev.viewstamped.internal.protocol.state.StateMaps;
import dev.viewstamped.internal.shard.member.ShardCommand;
import dev.viewstamped.internal.shard.member.ShardContext;
import dev.viewstamped.internal.shard.model.ShardState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for {@link Sweeper}.
 */
@SuppressWarnings("NullAway")
class SweeperTests {

	@Test
	@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
	void keyOutsideAllSlotsIsReportedInsteadOfBeingSoughtForEver() {
		byte[] key = Partition.of("ann").prefix().clone();
		key[0] = Byte.MAX_VALUE;
		StateMaps state = new StateMaps();
		state.map(PartitionedMaps.TREE).put(MapStatus.keyOf("prices"), new byte[] { 0 });
		state.map("prices").put(key, new byte[] { 1 });
		ShardCommand command = new ShardCommand("sweep",
				new Invocation(1, 0, new Invocation.Request(null, 0, 0, false, false),
						new Versions(Versions.NEWEST_PROTOCOL, 0), Long.MAX_VALUE,
						new QuotaSource(0, QuotaSource.Reason.HEAP), false, true),
				new ShardState(state::entries, 0, null, null), null);
		Sweeper sweeper = new Sweeper(new ShardContext(ServiceReplica.of((maps) -> List.of()).service(), null, null,
				null, null, null, null, null, null));
		BitSet slots = new BitSet();
		slots.set(0);
		assertThatIllegalStateException().isThrownBy(() -> sweeper.remove(slots, command))
			.withMessage("'prices' has a key that belongs to no slot");
	}

}
