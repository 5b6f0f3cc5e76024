package dev.viewstamped.internal.protocol.replica.core;

import java.util.HexFormat;
import java.util.List;
import java.util.UUID;

import dev.viewstamped.internal.protocol.model.Configuration;
import dev.viewstamped.internal.protocol.model.Member;
import dev.viewstamped.internal.protocol.model.MembershipDecision.Reason;
import dev.viewstamped.internal.protocol.model.Standby;
import dev.viewstamped.internal.protocol.model.Versions;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload.Change;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload.Dismissal;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload.NewStandby;
import dev.viewstamped.internal.protocol.replica.core.MembershipPayload.NewVersions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Pins the bytes of {@link MembershipPayload}.
 */
class MembershipPayloadTests {

	private static final HexFormat HEX = HexFormat.of();

	@Test
	void admissionHasTheRecordedBytes() {
		String hex = "0103663a3100000000000000030000000000000004ffffffffffffffff00";
		NewStandby admission = new NewStandby("f:1", new UUID(3, 4), -1, -1, false);
		assertThat(HEX.formatHex(admission.encode(1))).isEqualTo(hex);
		assertThat(NewStandby.decode(HEX.parseHex(hex))).isEqualTo(admission);
	}

	@Test
	void changeHasTheRecordedBytes() {
		String hex = "0102020103623a310406f09f98803a3100000301010003613a31000000";
		Change change = new Change(new Configuration(2, List.of(new Member(1, "b:1"), new Member(4, "\uD83D\uDE00:1"))),
				List.of(0L, 3L), new Configuration(1, List.of(new Member(0, "a:1"))));
		assertThat(HEX.formatHex(change.encode(1))).isEqualTo(hex);
		assertThat(Change.decode(HEX.parseHex(hex))).isEqualTo(change);
	}

	@Test
	void demotionHasTheRecordedBytes() {
		String hex = "0102010103623a31000301010003613a310000010003613a31000000000000000300000000000000040501";
		Change change = new Change(new Configuration(2, List.of(new Member(1, "b:1"))), List.of(3L),
				new Configuration(1, List.of(new Member(0, "a:1"))), Reason.REQUESTED,
				List.of(new Standby(0, "a:1", new UUID(3, 4), 5, true)));
		assertThat(HEX.formatHex(change.encode(1))).isEqualTo(hex);
		assertThat(Change.decode(HEX.parseHex(hex))).isEqualTo(change);
	}

	@Test
	void dismissalHasTheRecordedBytes() {
		String hex = "010403653a310b";
		Dismissal dismissal = new Dismissal(new Member(4, "e:1"), Reason.LEAVING_STANDBY);
		assertThat(HEX.formatHex(dismissal.encode(1))).isEqualTo(hex);
		assertThat(Dismissal.decode(HEX.parseHex(hex))).isEqualTo(dismissal);
	}

	@Test
	void upgradeIsReadableByOlderReleases() {
		NewVersions upgrade = new NewVersions(new Versions(2, 7));
		assertThat(HEX.formatHex(upgrade.encode())).isEqualTo("010207");
		assertThat(NewVersions.decode(upgrade.encode())).isEqualTo(upgrade);
	}

	@Test
	void payloadOfAnUnknownProtocolIsRejected() {
		byte[] payload = new NewStandby("f:1", new UUID(3, 4), -1, -1, false).encode(Versions.NEWEST_PROTOCOL + 1);
		assertThatIllegalArgumentException().isThrownBy(() -> NewStandby.decode(payload))
			.withMessageContaining("cannot read protocol version " + (Versions.NEWEST_PROTOCOL + 1));
	}

}
