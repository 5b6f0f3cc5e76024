package dev.viewstamped.internal.storage;

import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.codec.ByteReader;
import dev.viewstamped.internal.protocol.codec.ByteWriter;
import dev.viewstamped.internal.protocol.codec.ModelCodec;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.CrashVector;
import dev.viewstamped.internal.protocol.model.Entry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Operation;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.port.PersistentState;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Pins the bytes of journal records that earlier releases wrote.
 */
class JournalRecordTests {

	private final ByteWriter out = new ByteWriter(1);

	@Test
	void entryHasTheBytesOfEarlierVersions() throws Exception {
		Entry entry = new Entry(1, 300, 70000, -5, Operation.RECONFIGURE, new UUID(1, -2), 128, 127, 3,
				new byte[] { 9, 8 });
		ModelCodec.write(this.out, entry);
		assertThat(hex()).isEqualTo("01ac02f0a204fffffffffffffffb040000000000000001fffffffffffffffe80017f03020908");
		assertThat(ModelCodec.readEntry(new ByteReader(this.out.toByteArray()))).usingRecursiveComparison()
			.isEqualTo(entry);
	}

	@Test
	void persistentStateHasTheBytesOfEarlierVersions() throws Exception {
		Configuration configuration = new Configuration(0,
				List.of(new Member(0, "a:1"), new Member(1, "\u00fc:1"), new Member(2, "c:1")));
		PersistentState persistentState = new PersistentState(new UUID(7, 8), configuration, 2, -1, 3,
				CrashVector.of(1, 3, 200), 5, Versions.OLDEST_PROTOCOL);
		PersistentStateCodec.write(this.out, persistentState);
		assertThat(hex()).isEqualTo("0000000000000007000000000000000800030003613a310104c3bc3a310203633a31"
				+ "02ffffffffffffffffff0103030103c80105");
		assertThat(PersistentStateCodec.read(new ByteReader(this.out.toByteArray()))).isEqualTo(persistentState);
	}

	@Test
	void persistentStateEndsWithTheLimitOfTheReplicationQuorum() throws Exception {
		PersistentState persistentState = new PersistentState(new UUID(7, 8),
				new Configuration(1, List.of(new Member(0, "a:1")), 2), 2, 2, 3, CrashVector.of(3), 5,
				Versions.FLEXIBLE_QUORUMS_PROTOCOL);
		PersistentStateCodec.write(this.out, persistentState);
		assertThat(hex()).isEqualTo("0000000000000007000000000000000801010003613a310202030103050f02");
		assertThat(PersistentStateCodec.read(new ByteReader(this.out.toByteArray()))).isEqualTo(persistentState);
	}

	private String hex() {
		return HexFormat.of().formatHex(this.out.toByteArray());
	}

}
