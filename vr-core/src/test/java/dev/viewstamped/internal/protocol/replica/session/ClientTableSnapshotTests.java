package dev.viewstamped.internal.protocol.replica.session;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;

import dev.viewstamped.Viewstamp;
import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.History;
import dev.viewstamped.internal.protocol.model.History.Run;
import dev.viewstamped.internal.protocol.model.GroupAncestry;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Membership;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.Entries;
import dev.viewstamped.internal.protocol.replica.checkpoint.ProtocolSection;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link ClientTableSnapshot} and {@link ProtocolSection}, with capacity for
 * two sessions and ten bytes of results.
 */
class ClientTableSnapshotTests {

	private static final Membership MEMBERSHIP = new Membership(
			new Configuration(2, List.of(new Member(1, "b:1"), new Member(4, "e:1"))), List.of(0L, 3L),
			new Configuration(1, List.of(new Member(0, "a:1"), new Member(1, "b:1"))), new Viewstamp(1, 2, 9),
			List.of(new Standby(5, "f:1", new UUID(3, 4), 2)), 6, 1, Versions.FIRST, GroupAncestry.NONE);

	private static final String RECORDED = "0100000000000000110000000000000010d20900010502000109000480a094a58d1d02020103623a310403653a310000030101020003613a"
			+ "310103623a3100010209010503663a310000000000000003000000000000000402000601010000000100000000000000000000"
			+ "0000000000010000010c0a00010000000000000001010100000200020708";

	private static final History HISTORY = new History(new Viewstamp(0, 1, 5),
			List.of(new Run(0, 1, 9), new Run(0, 4, 1_000_000_000_000L)));

	/**
	 * The original table applies every operation. A second table belongs to a member with
	 * different settings and is periodically restored from a snapshot. Identical
	 * evictions show that both tables agree on the longest-idle session and on the size
	 * of the replies.
	 */
	@Test
	void restoredTableBehavesLikeOriginal() {
		for (int seed = 0; seed < 300; seed++) {
			Random random = new Random(seed);
			List<Long> evicted = new ArrayList<>();
			List<Long> evictedAfterRestore = new ArrayList<>();
			ClientTable table = new ClientTable(evicted::add);
			ClientTable restored = new ClientTable(evictedAfterRestore::add);
			for (long op = 1; op <= 200; op++) {
				if (random.nextInt(10) == 0) {
					ProtocolSection section = decoded(table);
					restored = new ClientTable(evictedAfterRestore::add);
					restored.restore(section.clientTable());
				}
				long step = random.nextLong();
				execute(table, op, new Random(step));
				execute(restored, op, new Random(step));
				assertThat(bytes(restored)).isEqualTo(bytes(table));
				assertThat(evictedAfterRestore).isEqualTo(evicted);
			}
		}
	}

	@Test
	void snapshotIsUnaffectedByLaterChanges() {
		for (int seed = 0; seed < 100; seed++) {
			Random random = new Random(seed);
			ClientTable table = new ClientTable((client) -> {
			});
			long op = 1;
			while (op <= 50) {
				execute(table, op++, random);
			}
			byte[] before = bytes(table);
			ClientTableSnapshot snapshot = table.snapshot();
			while (op <= 100) {
				execute(table, op++, random);
			}
			assertThat(section(snapshot).encode()).isEqualTo(before);
		}
	}

	@Test
	void sectionSurvivesRoundTrip() {
		ClientTable table = new ClientTable((client) -> {
		});
		ProtocolSection section = decoded(table);
		assertThat(section).usingRecursiveComparison().isEqualTo(section(table.snapshot()));
		assertThat(section.base().viewstamp()).isEqualTo(new Viewstamp(0, 4, 1_000_000_000_000L));
	}

	@Test
	void clientTableHasTheRecordedBytes() {
		ClientTable table = new ClientTable((client) -> {
		});
		UUID client = new UUID(0, 1);
		table.store(Objects.requireNonNull(table.register(Entries.register(1, client))),
				Entries.command(2, client, 1, 1, 0, ""), new byte[] { 7, 8 });
		assertThat(HexFormat.of().formatHex(bytes(table))).isEqualTo(RECORDED);
		assertThat(decoded(table).membership()).isEqualTo(MEMBERSHIP);
	}

	/**
	 * Replicas of different releases compare digests, so the bytes depend only on the
	 * agreed protocol.
	 */
	@Test
	void sectionHasTheRecordedBytes() {
		Membership first = Membership.first(new Configuration(0, List.of(new Member(0, "a:1"))));
		ProtocolSection section = new ProtocolSection(17, 16, 1234,
				new History(new Viewstamp(0, 1, 5), List.of(new Run(0, 1, 9))), first.withVersions(new Versions(1, 7)),
				new ClientTableSnapshot(List.of()));
		assertThat(HexFormat.of().formatHex(section.encode()))
			.isEqualTo("0100000000000000110000000000000010d20900010501000109000100000000000000000001000107000000");
		assertThat(ProtocolSection.decode(section.encode()).encode()).isEqualTo(section.encode());
	}

	@Test
	void sectionRecordsLaterVersions() {
		Membership later = MEMBERSHIP.withVersions(new Versions(Versions.NEWEST_PROTOCOL, 7));
		ClientTableSnapshot nothing = new ClientTable((client) -> {
		}).snapshot();
		assertThat(ProtocolSection.decode(new ProtocolSection(17, 16, 1234, HISTORY, later, nothing).encode())
			.membership()).isEqualTo(later);
		Membership unknown = MEMBERSHIP.withVersions(new Versions(Versions.NEWEST_PROTOCOL + 1, 7));
		assertThatIllegalArgumentException()
			.isThrownBy(
					() -> ProtocolSection.decode(new ProtocolSection(17, 16, 1234, HISTORY, unknown, nothing).encode()))
			.withMessageContaining("cannot read protocol version " + (Versions.NEWEST_PROTOCOL + 1));
	}

	@Test
	void truncatedSectionIsRejected() {
		ClientTable table = new ClientTable((client) -> {
		});
		for (long op = 1; op < 10; op++) {
			execute(table, op, new Random(op));
		}
		byte[] bytes = bytes(table);
		for (int length = 0; length < bytes.length; length++) {
			byte[] cut = java.util.Arrays.copyOf(bytes, length);
			assertThatIllegalArgumentException().isThrownBy(() -> ProtocolSection.decode(cut));
		}
	}

	private static void execute(ClientTable table, long op, Random random) {
		UUID client = new UUID(random.nextInt(3) - 1, 1);
		ClientTableEntry session = table.find(client);
		if (session == null || random.nextInt(20) == 0) {
			table.register(Entries.register(op, client));
			return;
		}
		long low = Math.max(0, (op - session.session()) / 2 - 2);
		table.acknowledge(session, Entries.acknowledge(op, client, session.session(), low));
		long request = low + 1 + random.nextInt(4);
		if (!session.isFinished(request) && session.find(request) == null) {
			table.store(session, Entries.command(op, client, session.session(), request, low, ""),
					new byte[random.nextInt(14)]);
		}
	}

	private static ProtocolSection decoded(ClientTable table) {
		return ProtocolSection.decode(bytes(table));
	}

	private static byte[] bytes(ClientTable table) {
		return section(table.snapshot()).encode();
	}

	private static ProtocolSection section(ClientTableSnapshot snapshot) {
		return new ProtocolSection(17, 16, 1234, HISTORY, MEMBERSHIP, snapshot);
	}

}
