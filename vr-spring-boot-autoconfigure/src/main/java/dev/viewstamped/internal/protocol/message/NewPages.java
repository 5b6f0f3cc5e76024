package dev.viewstamped.internal.protocol.message;

import java.util.List;

import dev.viewstamped.internal.protocol.model.CheckpointId;

/**
 * Pages of a checkpoint, in answer to {@link GetPages}: the first ones of those that were
 * asked for, as many as fit into a message.
 *
 * @param header the sender
 * @param checkpoint the checkpoint
 * @param question number of the question
 * @param pages the pages in the order in which they were asked for
 * @param rest bytes of the last page that did not fit: not 0 only if it is alone
 */
public record NewPages(Header header, CheckpointId checkpoint, long question, List<byte[]> pages,
		int rest) implements PeerMessage {

	public NewPages {
		pages = List.copyOf(pages);
	}

	/**
	 * How much it brings.
	 * @return bytes of all pages
	 */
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
