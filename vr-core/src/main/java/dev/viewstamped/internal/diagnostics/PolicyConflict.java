package dev.viewstamped.internal.diagnostics;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Peers;

/**
 * A forbidden combination of {@link PolicySettings}, with the property to blame and the
 * text for the user. The simulator runs all other combinations.
 */
public record PolicyConflict(String property, Predicate<PolicySettings> applies, String reason, String action) {

	private static final String ON_STATE_LOSS = "vr.on-state-loss";

	private static final List<PolicyConflict> TABLE = List.of(new PolicyConflict(ON_STATE_LOSS,
			(it) -> it.continues() && it.severalGroups(),
			"the application has several groups, and one of them cannot continue by itself, because it may hold half of a transaction",
			"Remove the property in all groups, and schedule backups with 'vr.backup.directory'."),
			new PolicyConflict(ON_STATE_LOSS,
					(it) -> it.continues() && it.peers().areDiscovered() && !it.mayBootstrap(),
					"with discovery, continuing includes forming a new group, which 'vr.bootstrap=never' forbids",
					"Remove 'vr.on-state-loss' to wait for an operator, or remove 'vr.bootstrap=never'."),
			new PolicyConflict(ON_STATE_LOSS, (it) -> it.continues() && it.peers().areDiscovered() && it.durable(),
					"with discovery in durable mode, neither an empty instance nor a deleted pod proves that a member's directory is lost",
					"Remove 'vr.on-state-loss'. If most directories are lost, force a recovery at a survivor."),
			new PolicyConflict(ON_STATE_LOSS,
					(it) -> it.acceptsProof() && (it.peers() == Peers.LISTED || it.peers() == Peers.DISCOVERED),
					"the proof that an instance is gone needs discovery with the Kubernetes API",
					"Use 'continue'. In a Deployment with 'vr.discovery.dns', you can instead set 'vr.kubernetes.bootstrap-marker', and leave 'vr.kubernetes.enabled' on."));

	public static Optional<PolicyConflict> in(PolicySettings settings) {
		return TABLE.stream().filter((conflict) -> conflict.applies().test(settings)).findFirst();
	}

}
