package dev.viewstamped.internal.protocol.message;

import java.util.List;

import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.PageRange;

/**
 * State transfer request for the pages of a checkpoint that the sender lacks (§5.1).
 * Changes nothing at its receiver.
 *
 * @param header the sender
 * @param checkpoint the checkpoint
 * @param question the sender's number of the question
 * @param offset how many bytes of the first page are not wanted
 * @param pages the pages
 */
public record GetPages(Header header, CheckpointId checkpoint, long question, int offset,
		List<PageRange> pages) implements PeerMessage {

	public GetPages {
		pages = List.copyOf(pages);
	}

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
