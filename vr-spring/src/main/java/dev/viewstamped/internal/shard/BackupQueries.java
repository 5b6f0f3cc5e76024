package dev.viewstamped.internal.shard;

import java.util.UUID;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.handler.execution.Deferral;
import dev.viewstamped.internal.shard.model.ShardMessage;
import dev.viewstamped.internal.shard.model.ShardMessage.CapturePart;
import dev.viewstamped.internal.shard.model.ShardMessage.DiscardPart;
import dev.viewstamped.internal.shard.model.ShardMessage.Pause;
import dev.viewstamped.internal.shard.model.ShardMessage.ReadPart;
import dev.viewstamped.internal.shard.model.ShardMessage.ReservePart;
import dev.viewstamped.internal.shard.model.ShardState;
import dev.viewstamped.internal.shard.routing.ShardAdmin;

/**
 * Answers the queries for a group's part of a backup.
 *
 * @param export the replica's export
 * @param number the number of the group
 */
record BackupQueries(BackupExport export, int number) {

	Object answer(ShardMessage<?> query, ShardState applied) {
		try {
			if (query instanceof ReservePart reserve) {
				return this.export.reserve(reserve.cut());
			}
			if (query instanceof CapturePart capture) {
				return capture(capture.cut(), applied);
			}
			if (query instanceof ReadPart read) {
				return this.export.read(read.cut(), read.opNumber(), read.offset());
			}
			if (query instanceof DiscardPart discard) {
				this.export.discard(discard.cut());
				return true;
			}
			throw new IllegalArgumentException("it is not a query");
		}
		catch (VrException ex) {
			boolean retryable = ex instanceof CommandRejectedException rejection && rejection.isRetryable();
			return new Deferral(retryable ? Deferral.Kind.BUSY : Deferral.Kind.REPLACED,
					String.valueOf(ex.getMessage()), null);
		}
	}

	private Object capture(UUID cut, ShardState applied) {
		Pause pause = applied.pause();
		if (pause == null || !pause.cut().equals(cut)) {
			return new Deferral(Deferral.Kind.REPLACED,
					"the pause of group %s has ended by itself".formatted(this.number), null);
		}
		if (ShardAdmin.cutOf(applied::tree) == null) {
			return Deferral.busy("group %s still has %s locks and %s decisions of unfinished transactions".formatted(
					this.number, applied.tree(ShardState.LOCKS).size(), applied.tree(ShardState.DECISIONS).size()));
		}
		return this.export.capture(cut) ? applied.listing()
				: Deferral.busy("group %s is still capturing its state".formatted(this.number));
	}

}
