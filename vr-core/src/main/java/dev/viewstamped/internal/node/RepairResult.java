package dev.viewstamped.internal.node;

import dev.viewstamped.internal.diagnostics.ConditionText;
import dev.viewstamped.internal.diagnostics.ConflictText;

/**
 * Result of an operator's request that a replica give up its state, and fetch that of the
 * running group.
 *
 * @param started whether the repair has started
 * @param message a description of the repair, or the reason why it did not start
 */
public record RepairResult(boolean started, String message) {

	static final RepairResult NOT_NEEDED = new RepairResult(false, "This instance no longer needs a repair");

	static final RepairResult DISCARDED = new RepairResult(true,
			"This instance has discarded its state, and will fetch that of the other members");

	static final RepairResult NO_GROUP = new RepairResult(false,
			"Nothing has been changed, because no group with a quorum has answered that this instance could join. Its directory may have the only copy of the data. "
					+ "If the directory is fenced, you can lift the fence. " + ConflictText.UNFENCE
					+ ". You can also restore from it. " + ConditionText.SAVE_DIRECTORY);

	static RepairResult noRoom(long missingBytes) {
		return new RepairResult(false,
				("Nothing has been changed, because the volume lacks %s for both the old data and the state of the running group. "
						+ "Enlarge the volume. Or stop this instance, copy all of vr.storage.directory to another volume (cp -a), empty the directory, and start the instance again. "
						+ "vr.restore.from accepts the copy")
					.formatted(ConflictText.size(missingBytes)));
	}

	static RepairResult setAside(String path) {
		return new RepairResult(true, "This instance will join the running group. " + ConflictText.setAside(path));
	}

}
