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
			DISCOVERED | false   | AUTO          | CONTINUE_WITHOUT_LOSS
			DISCOVERED | false   | ON_DATE       | CONTINUE_WITHOUT_LOSS
			PLATFORM   | false   | AUTO          | CONTINUE_WITHOUT_LOSS
			DISCOVERED | false   | NEVER         | WAIT
			DISCOVERED | true    | AUTO          | WAIT
			""")
	void noDefaultAcceptsALoss(Peers peers, boolean durable, Bootstrap bootstrap, OnStateLoss byDefault) {
		PolicySettings unset = PolicySettings.resolve(peers, durable, bootstrap, null, null, false);
		assertThat(unset.onStateLoss()).isEqualTo(byDefault);
		assertThat(PolicyConflict.in(unset)).isEmpty();
		assertThat(unset.acceptsLoss()).isFalse();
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
