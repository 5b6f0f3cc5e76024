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
 * @param crashVector what the primary knows of lives, if whoever has the entries may take
 * himself for a part of the quorum that commits them; else empty
 * @param parent viewstamp of the entry before the first one
 * @param commitNumber op-number up to which entries are committed, for a backup that has
 * them
 * @param entries the entries, by ascending op-number without a gap
 * @param replier the backup that replies to the clients of these entries and acknowledges
 * them at once, while others may take their time; {@link Request#PRIMARY} if the primary
 * replies, for which all acknowledge at once
 */
public record Prepare(Header header, CrashVector crashVector, Viewstamp parent, long commitNumber, List<Entry> entries,
		int replier) implements PeerMessage {

	@Override
	public Kind kind() {
		return Kind.LOG;
	}

}
