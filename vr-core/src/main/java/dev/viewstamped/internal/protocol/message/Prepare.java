package dev.viewstamped.internal.protocol.message;

import java.util.List;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;

/**
 * PREPARE (§4.1 step 3): the primary asks the backups to append a batch of entries
 * (§6.2).
 *
 * @param header identifies the primary
 * @param viewStart the op-number of the last entry that precedes the primary's view. It
 * is the same in every log of that view, unless members have resumed from old copies
 * @param earlyCommit whether {@code commitNumber} includes entries that reach a quorum
 * only once the receiver has them, which lets it commit without another message
 * @param crashVector with {@code earlyCommit}, the latest incarnation of each member, so
 * that a backup process that has been replaced does not commit early. Otherwise empty
 * @param parent the viewstamp of the entry that precedes the batch
 * @param commitNumber the op-number up to which a backup may commit the entries that it
 * has
 * @param entries the entries, with consecutive ascending op-numbers
 * @param replier the backup that forwarded all commands of the batch and replies to their
 * clients, or {@link #NO_REPLIER}. Its acknowledgement completes the quorum, so the other
 * backups may delay theirs
 */
public record Prepare(Header header, long viewStart, boolean earlyCommit, CrashVector crashVector, Viewstamp parent,
		long commitNumber, List<Entry> entries, int replier) implements PeerMessage {

	/** The {@code replier} value that makes every backup acknowledge immediately. */
	public static final int NO_REPLIER = -1;

	public Prepare(Header header, long viewStart, boolean earlyCommit, CrashVector crashVector, Viewstamp parent,
			long commitNumber, List<Entry> entries) {
		this(header, viewStart, earlyCommit, crashVector, parent, commitNumber, entries, NO_REPLIER);
	}

	@Override
	public Kind kind() {
		return Kind.LOG;
	}

}
