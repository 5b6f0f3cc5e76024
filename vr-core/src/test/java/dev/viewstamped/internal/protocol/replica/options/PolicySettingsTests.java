package dev.viewstamped.internal.protocol.replica.options;

import dev.viewstamped.internal.diagnostics.PolicyConflict;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Bootstrap;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Peers;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PolicySettings}.
 */
class PolicySettingsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# peers    | durable | bootstrap     | default
			NONE       | false   | AUTO          | WAIT
			LISTED     | false   | AUTO          | WAIT
			DISCOVERED | false   | AUTO          | CONTINUE
			DISCOVERED | false   | FIRST_ROLLOUT | CONTINUE
			PLATFORM   | false   | AUTO          | CONTINUE
			DISCOVERED | false   | NEVER         | WAIT
			DISCOVERED | true    | AUTO          | WAIT
			""")
	void defaultEqualsItsValueWrittenOut(Peers peers, boolean durable, Bootstrap bootstrap, OnStateLoss byDefault) {
		PolicySettings unset = PolicySettings.resolve(peers, durable, bootstrap, null, null, false);
		assertThat(unset).isEqualTo(PolicySettings.resolve(peers, durable, bootstrap, byDefault, null, false));
		assertThat(PolicyConflict.in(unset)).isEmpty();
		assertThat(unset.acceptsProof()).isFalse();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# peers    | durable | bootstrap | on-state-loss       | groups | verdict
			LISTED     | false   | AUTO      | CONTINUE            | true   | several groups
			DISCOVERED | false   | NEVER     | CONTINUE            | false  | vr.bootstrap=never
			PLATFORM   | false   | NEVER     | CONTINUE_WITH_PROOF | false  | vr.bootstrap=never
			DISCOVERED | true    | AUTO      | CONTINUE            | false  | directory is lost
			DISCOVERED | false   | AUTO      | CONTINUE_WITH_PROOF | false  | Kubernetes API
			LISTED     | false   | AUTO      | CONTINUE_WITH_PROOF | false  | Kubernetes API
			PLATFORM   | false   | AUTO      | CONTINUE_WITH_PROOF | false  | permitted
			NONE       | false   | AUTO      | CONTINUE_WITH_PROOF | false  | permitted
			LISTED     | true    | NEVER     | CONTINUE            | false  | permitted
			""")
	void combination(Peers peers, boolean durable, Bootstrap bootstrap, @Nullable OnStateLoss onStateLoss,
			boolean groups, String verdict) {
		PolicySettings settings = PolicySettings.resolve(peers, durable, bootstrap, onStateLoss, null, groups);
		assertThat(PolicyConflict.in(settings).map(PolicyConflict::reason).orElse("permitted")).contains(verdict);
	}

}
