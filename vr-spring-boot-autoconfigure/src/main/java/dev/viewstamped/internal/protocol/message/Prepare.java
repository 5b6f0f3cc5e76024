package dev.viewstamped.internal.protocol.message;

import java.util.List;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;

/**
 * PREPARE (§4.1 step 3): the primary asks backups to append entries, several at a time
 * (§6.2).
 *
 * @param header the primary
 * @param earlyCommit whether the commit-number counts the receiver towards the quorum
 * @param crashVector the incarnations that the primary knows, so that a superseded backup
 * does not count itself; empty unless the commit is early
 * @param parent viewstamp of the entry before the first one
 * @param commitNumber op-number up to which entries are committed, for a backup that has
 * them
 * @param entries the entries, by ascending op-number without a gap
 * @param legacyReplier the backup to which a primary of protocol 11 or older delegated
 * the replies for these entries, or {@link #NO_REPLIER}
 */
public record Prepare(Header header, boolean earlyCommit, CrashVector crashVector, Viewstamp parent, long commitNumber,
		List<Entry> entries, int legacyReplier) implements PeerMessage {

	/** The primary did not delegate the replies. This is always so since protocol 12. */
	public static final int NO_REPLIER = -1;

	public Prepare(Header header, boolean earlyCommit, CrashVector crashVector, Viewstamp parent, long commitNumber,
			List<Entry> entries) {
		this(header, earlyCommit, crashVector, parent, commitNumber, entries, NO_REPLIER);
	}

	@Override
	public Kind kind() {
		return Kind.LOG;
	}

}
