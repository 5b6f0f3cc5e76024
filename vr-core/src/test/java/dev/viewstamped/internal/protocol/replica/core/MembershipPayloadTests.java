package dev.viewstamped.internal.protocol.replica.core;

import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload.Change;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload.NewStandby;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload.NewVersions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Pins the bytes of {@link MembershipPayload}. The values for protocol 11 come from the
 * last build of that protocol.
 */
class MembershipPayloadTests {

	private static final HexFormat HEX = HexFormat.of();

	@ParameterizedTest
	@CsvSource({ "11, 010003663a3100000000000000030000000000000004ffffffff",
			"12, 0c03663a3100000000000000030000000000000004ffffffff" })
	void admissionUsesTheFormatOfTheAgreedProtocol(int protocol, String hex) {
		NewStandby admission = new NewStandby("f:1", new UUID(3, 4), -1);
		assertThat(HEX.formatHex(admission.encode(protocol))).isEqualTo(hex);
		assertThat(NewStandby.decode(HEX.parseHex(hex))).isEqualTo(admission);
	}

	@ParameterizedTest
	@CsvSource({
			"11, 01000000000000000202000000010003623a31000000040008eda0bdedb8803a31"
					+ "00000000000000000000000000000003000000000000000101000000000003613a31",
			"12, 0c02020103623a310406f09f98803a31000301010003613a31",
			"14, 0e02020103623a310406f09f98803a31000301010003613a31",
			"15, 0f02020103623a310406f09f98803a3100000301010003613a3100" })
	void changeUsesTheFormatOfTheAgreedProtocol(int protocol, String hex) {
		Change change = new Change(new Configuration(2, List.of(new Member(1, "b:1"), new Member(4, "\uD83D\uDE00:1"))),
				List.of(0L, 3L), new Configuration(1, List.of(new Member(0, "a:1"))));
		assertThat(HEX.formatHex(change.encode(protocol))).isEqualTo(hex);
		assertThat(Change.decode(HEX.parseHex(hex))).isEqualTo(change);
	}

	@Test
	void upgradeIsReadableByOlderReleases() {
		NewVersions upgrade = new NewVersions(new Versions(12, 7));
		assertThat(HEX.formatHex(upgrade.encode())).isEqualTo("010000000c00000007");
		assertThat(NewVersions.decode(upgrade.encode())).isEqualTo(upgrade);
	}

	@Test
	void payloadOfAnUnknownProtocolIsRejected() {
		byte[] payload = new NewStandby("f:1", new UUID(3, 4), -1).encode(Versions.NEWEST_PROTOCOL + 1);
		assertThatIllegalArgumentException().isThrownBy(() -> NewStandby.decode(payload))
			.withMessageContaining("cannot read format " + (Versions.NEWEST_PROTOCOL + 1));
	}

}
