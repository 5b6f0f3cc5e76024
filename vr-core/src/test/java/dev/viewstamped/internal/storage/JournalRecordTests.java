package dev.viewstamped.internal.storage;

import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import dev.viewstamped.internal.spi.codec.ByteReader;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pins the bytes of journal records which later releases must read.
 */
class JournalRecordTests {

	private final ByteWriter out = new ByteWriter(1);

	@Test
	void entryHasTheRecordedBytes() throws Exception {
		Entry entry = new Entry(1, 300, 70000, -5, Operation.RECONFIGURE, new UUID(1, -2), 128, 127, 3,
				new byte[] { 9, 8 });
		ModelCodec.write(this.out, entry);
		assertThat(hex()).isEqualTo("01ac02f0a204fffffffffffffffb040000000000000001fffffffffffffffe80017f03020908");
		assertThat(ModelCodec.readEntry(new ByteReader(this.out.toByteArray()))).usingRecursiveComparison()
			.isEqualTo(entry);
	}

	@Test
	void persistentStateHasTheRecordedBytes() throws Exception {
		Configuration configuration = new Configuration(0,
				List.of(new Member(0, "a:1"), new Member(1, "\u00fc:1"), new Member(2, "c:1")));
		PersistentState persistentState = new PersistentState(new UUID(7, 8), configuration, 2, -1, 3,
				CrashVector.of(1, 3, 200), 5, Versions.OLDEST_PROTOCOL);
		PersistentStateCodec.write(this.out, persistentState);
		assertThat(hex()).isEqualTo("3101000000000000000700000000000000080003"
				+ "0003613a310104c3bc3a310203633a3100020003030001010302c8010501");
		assertThat(PersistentStateCodec.read(new ByteReader(this.out.toByteArray()))).isEqualTo(persistentState);
	}

	/**
	 * The columns are the newest version of the release, the version that the log has
	 * reached, and the version in which the record is written.
	 */
	@ParameterizedTest
	@CsvSource({ "2, 1, 1", "2, 2, 2", "1, 2, 1" })
	void persistentStateIsWrittenInAVersionThatTheLogHasReached(int newest, int reached, int written) throws Exception {
		PersistentState persistentState = new PersistentState(new UUID(7, 8),
				new Configuration(1, List.of(new Member(0, "a:1")), 2), 2, 2, 3, CrashVector.of(3), 5, reached);
		ByteWriter record = new ByteWriter(new byte[1], newest);
		PersistentStateCodec.write(record, persistentState);
		assertThat(new ByteReader(record.toByteArray()).readBytes()[0]).isEqualTo((byte) written);
		assertThat(PersistentStateCodec.read(ByteReader.of(record.written(), written))).isEqualTo(persistentState);
	}

	private String hex() {
		return HexFormat.of().formatHex(this.out.toByteArray());
	}

}
