package dev.viewstamped.internal.protocol.message;

import java.util.List;

import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.PageRange;

/**
 * State transfer request for the pages of a checkpoint that the sender lacks (§5.1). It
 * does not change the receiver's state.
 *
 * @param header the sender
 * @param checkpoint the checkpoint
 * @param requestNumber the number that the sender assigned to this request
 * @param offset the number of bytes to skip in the first page
 * @param pages the requested pages
 */
public record GetPages(Header header, CheckpointId checkpoint, long requestNumber, int offset,
		List<PageRange> pages) implements PeerMessage {

	public GetPages {
		pages = List.copyOf(pages);
	}

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
