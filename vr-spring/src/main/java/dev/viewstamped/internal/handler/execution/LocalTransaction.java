package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.internal.map.Footprint;
import dev.viewstamped.internal.map.Scope;
import dev.viewstamped.internal.map.UnitOfWork;
import dev.viewstamped.internal.map.key.Partition;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.protocol.state.StateQuota;
import dev.viewstamped.internal.protocol.state.WriteSetWriter;
import org.jspecify.annotations.Nullable;

/**
 * {@link Transaction} of a command that uses only the state of its own group.
 */
final class LocalTransaction implements Transaction {

	@Override
	public boolean mayFetch() {
		return false;
	}

	@Override
	public Scope scopeOf(Footprint footprint, UnitOfWork local) {
		return Scope.of(footprint);
	}

	@Override
	public @Nullable StateQuota quotaOf(Partition partition, StateLayout layout) {
		return null;
	}

	@Override
	public @Nullable Deferral deferral() {
		return null;
	}

	@Override
	public void collect(Footprint footprint, UnitOfWork local, WriteSetWriter record) {
		if (footprint.maySpanGroups()) {
			ChangesSize.check(ChangesSize.add(local, record));
		}
		else {
			local.addTo(record);
		}
	}

	@Override
	public void decide(WriteSetWriter record, StateQuota quota) {
	}

	@Override
	public void appended(long opNumber) {
	}

}
