package dev.viewstamped.internal.io.transport;

import java.util.List;

import dev.viewstamped.internal.protocol.message.CheckpointTaken;
import dev.viewstamped.internal.protocol.message.GetPages;
import dev.viewstamped.internal.protocol.message.NewCheckpoint;
import dev.viewstamped.internal.protocol.message.NewPages;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.model.CheckpointId;
import dev.viewstamped.internal.protocol.model.Digest;
import dev.viewstamped.internal.protocol.model.PageRange;

import static dev.viewstamped.internal.io.transport.FieldCodec.readHeader;
import static dev.viewstamped.internal.io.transport.PeerMessageCodec.type;

/**
 * Wire formats of the messages about checkpoints and their pages.
 */
final class PageMessageCodec {

	/** No tree of pages is as deep, even with the least of children at each level. */
	static final int MAX_PATH = 16;

	/** More children than any page has. */
	static final int MAX_CHILD = (1 << 24) - 1;

	/** More than a replica asks for at once, each for itself. */
	static final int MAX_RANGES = 4096;

	private PageMessageCodec() {
	}

	static List<WireFormat<? extends PeerMessage>> types() {
		return List.of(type(24, GetPages.class, (out, get) -> {
			write(out, get.checkpoint());
			out.writeNumber(get.question());
			out.writeNumber(get.offset());
			out.writeList(get.pages(), PageMessageCodec::write);
		}, (in) -> new GetPages(readHeader(in), readCheckpointId(in), in.readNumber(), in.readNumber(Integer.MAX_VALUE),
				in.readList(MAX_RANGES, PageMessageCodec::readRange))), type(25, NewPages.class, (out, pages) -> {
					write(out, pages.checkpoint());
					out.writeNumber(pages.question());
					out.writeList(pages.pages(), FrameWriter::writeBytes);
					out.writeNumber(pages.rest());
				}, (in) -> new NewPages(readHeader(in), readCheckpointId(in), in.readNumber(),
						in.readList(Integer.MAX_VALUE, FrameReader::readBytes), in.readNumber(Integer.MAX_VALUE))),
				type(26, NewCheckpoint.class, (out, checkpoint) -> write(out, checkpoint.checkpoint()),
						(in) -> new NewCheckpoint(readHeader(in), readCheckpointId(in))),
				type(27, CheckpointTaken.class, (out, taken) -> write(out, taken.checkpoint()),
						(in) -> new CheckpointTaken(readHeader(in), readCheckpointId(in))));
	}

	private static void write(FrameWriter out, CheckpointId id) {
		FieldCodec.write(out, id.viewstamp());
		write(out, id.digest());
	}

	private static CheckpointId readCheckpointId(FrameReader in) throws MalformedFrameException {
		return new CheckpointId(FieldCodec.readViewstamp(in), readDigest(in));
	}

	private static void write(FrameWriter out, Digest digest) {
		out.writeLong(digest.first());
		out.writeLong(digest.second());
		out.writeLong(digest.third());
		out.writeLong(digest.fourth());
	}

	private static Digest readDigest(FrameReader in) throws MalformedFrameException {
		return new Digest(in.readLong(), in.readLong(), in.readLong(), in.readLong());
	}

	private static void write(FrameWriter out, PageRange range) {
		out.writeList(range.path(), (to, child) -> to.writeNumber(child));
		out.writeNumber(range.from());
		out.writeNumber(range.to());
	}

	private static PageRange readRange(FrameReader in) throws MalformedFrameException {
		return new PageRange(in.readList(MAX_PATH, (child) -> child.readNumber(MAX_CHILD)), in.readNumber(MAX_CHILD),
				in.readNumber(MAX_CHILD));
	}

}
