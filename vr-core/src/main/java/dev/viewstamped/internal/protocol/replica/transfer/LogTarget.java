package dev.viewstamped.internal.protocol.replica.transfer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.Membership;
import org.jspecify.annotations.Nullable;

/**
 * The goal of a state transfer. Describes the log that a replica must fetch, and its
 * source, before the replica can become normal in a view.
 *
 * @param view the view to become normal in
 * @param history the viewstamps of the view's log, in compact form
 * @param commitNumber the commit-number that was reported with the history
 * @param source a member that has the log
 * @param stillValid checked again just before the log is installed
 * @param onFarBehind if not {@code null}, runs instead of fetching a checkpoint
 * @param membership the later epoch to enter with the log, or {@code null} if the view
 * belongs to the current epoch
 */
public record LogTarget(long view, History history, long commitNumber, int source, BooleanSupplier stillValid,
		@Nullable Runnable onFarBehind, @Nullable Membership membership) {

	public LogTarget(long view, History history, long commitNumber, int source, BooleanSupplier stillValid,
			@Nullable Runnable onFarBehind) {
		this(view, history, commitNumber, source, stillValid, onFarBehind, null);
	}

	/**
	 * Return a target that fetches only the given checkpoint, after which the replica
	 * becomes normal in the view of the checkpoint's last entry. That is safe because the
	 * checkpoint covers all entries that this view started with.
	 * @param from a member that has the checkpoint
	 */
	LogTarget startingWith(CheckpointId checkpoint, int from) {
		Viewstamp last = checkpoint.viewstamp();
		return new LogTarget(last.view(), new History(last, List.of()), last.opNumber(), from, this.stillValid, null,
				this.membership);
	}

	/**
	 * Select the entries that directly follow {@code start}, up to the first gap or the
	 * first entry that is not in the log being fetched.
	 */
	List<Entry> entriesAfter(long start, List<Entry> entries) {
		List<Entry> matching = new ArrayList<>();
		for (Entry entry : entries) {
			if (entry.opNumber() > start) {
				if (entry.opNumber() != start + matching.size() + 1 || !this.history.contains(entry)) {
					break;
				}
				matching.add(entry);
			}
		}
		return matching;
	}

}
