package dev.viewstamped.internal.wire;

import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.codec.EnumFormat;
import dev.viewstamped.internal.protocol.codec.NotInVersionException;
import dev.viewstamped.internal.protocol.codec.VersionedBytes;
import dev.viewstamped.internal.protocol.message.GetView;
import dev.viewstamped.internal.protocol.message.Header;
import dev.viewstamped.internal.protocol.message.PeerMessage;
import dev.viewstamped.internal.protocol.message.PrepareOk;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import dev.viewstamped.internal.spi.codec.MalformedDataException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests how an invented next protocol version adds a field, a message type and a
 * constant.
 */
class NextVersionTests {

	private static final int CURRENT = Versions.NEWEST_PROTOCOL;

	private static final int NEXT = CURRENT + 1;

	private static final Header HEADER = new Header(new UUID(1, 2), 0, 7, 1, 3);

	private final MessageCodec<PeerMessage> codec = new MessageCodec<>(List.of(
			PeerMessageCodec.type(4, PrepareOk.class,
					(out, ok) -> out.writeSince(NEXT, ok.opNumber(), ByteWriter::writeNumber),
					(in) -> new PrepareOk(PeerMessageCodec.readHeader(in),
							in.readSince(NEXT, ByteReader::readNumber, 0L))),
			PeerMessageCodec
				.type(9, GetView.class, (out, get) -> out.writeNumber(get.wantedView()),
						(in) -> new GetView(PeerMessageCodec.readHeader(in), in.readNumber()))
				.since(NEXT)));

	@Test
	void newFieldIsLeftOutOfTheCurrentVersion() throws Exception {
		PrepareOk message = new PrepareOk(HEADER, 5);
		assertThat(transmit(message, NEXT, NEXT)).isEqualTo(message);
		assertThat(transmit(message, CURRENT, CURRENT)).isEqualTo(new PrepareOk(HEADER, 0));
	}

	@Test
	void newMessageTypeIsNeitherWrittenNorReadInTheCurrentVersion() throws Exception {
		GetView message = new GetView(HEADER, 8);
		assertThat(transmit(message, NEXT, NEXT)).isEqualTo(message);
		assertThatExceptionOfType(NotInVersionException.class).isThrownBy(() -> transmit(message, CURRENT, NEXT));
		assertThatExceptionOfType(MalformedDataException.class).isThrownBy(() -> transmit(message, NEXT, CURRENT))
			.withMessage("Protocol version %s does not support GetView", CURRENT);
	}

	@Test
	void newConstantIsNeitherWrittenNorReadInTheCurrentVersion() throws Exception {
		EnumFormat<Operation> format = EnumFormat.of(Operation.class).since(NEXT, Operation.UPGRADE);
		ByteWriter out = new ByteWriter(new byte[1], NEXT);
		format.write(out, Operation.UPGRADE);
		assertThat(format.read(ByteReader.of(out.written(), NEXT))).isEqualTo(Operation.UPGRADE);
		assertThatExceptionOfType(NotInVersionException.class)
			.isThrownBy(() -> format.write(new ByteWriter(new byte[1], CURRENT), Operation.UPGRADE));
		assertThatExceptionOfType(MalformedDataException.class)
			.isThrownBy(() -> format.read(ByteReader.of(out.written(), CURRENT)));
	}

	@Test
	void versionedBytesAreReadInTheVersionOfTheirWriter() throws Exception {
		byte[] current = VersionedBytes.writer(CURRENT).toByteArray();
		byte[] next = VersionedBytes.writer(NEXT).toByteArray();
		assertThat(VersionedBytes.reader(current, NEXT).version()).isEqualTo(CURRENT);
		assertThat(VersionedBytes.reader(next, NEXT).version()).isEqualTo(NEXT);
		assertThatExceptionOfType(MalformedDataException.class).isThrownBy(() -> VersionedBytes.reader(next, CURRENT));
	}

	private PeerMessage transmit(PeerMessage message, int writtenIn, int readIn) throws MalformedDataException {
		ByteWriter out = this.codec.of(writtenIn).writer(1024);
		this.codec.writeHeader(out);
		this.codec.write(out, message);
		this.codec.seal(out, 0, out.position());
		return this.codec.of(readIn).read(out.written()).get(0);
	}

}
