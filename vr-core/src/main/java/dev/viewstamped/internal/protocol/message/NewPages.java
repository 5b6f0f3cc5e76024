package dev.viewstamped.internal.protocol.message;

import java.util.List;

import dev.viewstamped.internal.protocol.model.CheckpointId;

/**
 * Response to {@link GetPages}: the longest prefix of the requested pages that fits into
 * one message.
 *
 * @param header the sender
 * @param checkpoint the checkpoint
 * @param requestNumber the number of the request
 * @param pages the pages, in the requested order
 * @param remainingBytes the number of bytes of the last page that did not fit; non-zero
 * only if it is the only page
 */
public record NewPages(Header header, CheckpointId checkpoint, long requestNumber, List<byte[]> pages,
		int remainingBytes) implements PeerMessage {

	public NewPages {
		pages = List.copyOf(pages);
	}

	public long bytes() {
		long bytes = 0;
		for (byte[] page : this.pages) {
			bytes += page.length;
		}
		return bytes;
	}

	@Override
	public Kind kind() {
		return Kind.OTHER;
	}

}
