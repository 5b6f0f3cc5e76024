package dev.viewstamped.internal.service.partition;

import java.util.UUID;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.service.execution.Deferral;
import dev.viewstamped.internal.service.partition.GroupMessage.CapturePart;
import dev.viewstamped.internal.service.partition.GroupMessage.DiscardPart;
import dev.viewstamped.internal.service.partition.GroupMessage.Pause;
import dev.viewstamped.internal.service.partition.GroupMessage.ReadPart;
import dev.viewstamped.internal.service.partition.GroupMessage.ReservePart;

/**
 * Answers the queries for a group's part of a backup.
 *
 * @param export the replica's export
 * @param number the number of the group
 */
record BackupQueries(BackupExport export, int number) {

	Object answer(GroupMessage<?> query, GroupState applied) {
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

	private Object capture(UUID cut, GroupState applied) {
		Pause pause = applied.pause();
		if (pause == null || !pause.cut().equals(cut)) {
			return new Deferral(Deferral.Kind.REPLACED,
					"the pause of group %s has ended by itself".formatted(this.number), null);
		}
		if (GroupAdmin.cutOf(applied::tree) == null) {
			return Deferral.busy("group %s still has %s locks and %s decisions of unfinished transactions".formatted(
					this.number, applied.tree(GroupState.LOCKS).size(), applied.tree(GroupState.DECISIONS).size()));
		}
		return this.export.capture(cut) ? applied.listing()
				: Deferral.busy("group %s is still capturing its state".formatted(this.number));
	}

}
