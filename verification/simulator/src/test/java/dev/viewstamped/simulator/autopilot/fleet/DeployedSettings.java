package dev.viewstamped.simulator.autopilot.fleet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

import dev.viewstamped.SourceTree;
import dev.viewstamped.internal.diagnostics.PolicyConflict;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Bootstrap;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.OnStateLoss;
import dev.viewstamped.internal.protocol.replica.options.PolicySettings.Peers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The settings from which random runs with discovery draw: every combination that
 * {@link PolicyConflict} permits, and more often those of the overlays in {@code k8s}.
 */
public final class DeployedSettings {

	private static final Pattern VARIABLE = Pattern.compile("name: (VR_\\w+)\\s+value: \"?([^\"\\s]+)");

	/** The variables that have no bearing on the policy, or that every run varies. */
	private static final Set<String> IRRELEVANT = Set.of("VR_DISCOVERY_DNS", "VR_DISCOVERY_LOCATION",
			"VR_TRANSPORT_PORT");

	private static final List<PolicySettings> OVERLAYS = List.of(read("overlays/deployment"),
			read("overlays/deployment", "components/deployment-api"));

	private DeployedSettings() {
	}

	public static PolicySettings draw(RandomGenerator random, FleetOptions options) {
		List<PolicySettings> permitted = permitted(options);
		List<PolicySettings> shipped = OVERLAYS.stream().filter(permitted::contains).toList();
		List<PolicySettings> choices = (random.nextBoolean() && !shipped.isEmpty()) ? shipped : permitted;
		return choices.get(random.nextInt(choices.size()));
	}

	private static List<PolicySettings> permitted(FleetOptions options) {
		List<PolicySettings> all = new ArrayList<>();
		for (Peers peers : List.of(Peers.DISCOVERED, Peers.PLATFORM)) {
			for (Bootstrap bootstrap : Bootstrap.values()) {
				for (OnStateLoss onStateLoss : OnStateLoss.values()) {
					for (Integer minInstances : Arrays.asList(null, 1, 2, options.members(), options.members() + 1)) {
						PolicySettings settings = new PolicySettings(peers, options.durable(), bootstrap, null,
								onStateLoss, minInstances, false);
						all.addAll(List.of(settings, settings.withBootstrapDate(Fleet.TODAY)));
					}
				}
			}
		}
		all.removeIf((settings) -> PolicyConflict.in(settings).isPresent());
		return all;
	}

	/**
	 * Read the environment of a Deployment and its patches. A variable that the simulator
	 * would ignore is an error.
	 */
	private static PolicySettings read(String... directories) {
		Map<String, String> variables = new HashMap<>();
		for (String directory : directories) {
			try {
				VARIABLE.matcher(Files.readString(SourceTree.ROOT.resolve("k8s/" + directory + "/deployment.yaml")))
					.results()
					.forEach((match) -> variables.put(match.group(1), match.group(2)));
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}
		assertThat(variables.remove("VR_STORAGE_MODE")).isEqualTo("memory");
		String minInstances = variables.remove("VR_DISCOVERY_MININSTANCES");
		PolicySettings settings = PolicySettings.resolve(
				(variables.remove("VR_KUBERNETES_BOOTSTRAPMARKER") != null) ? Peers.PLATFORM : Peers.DISCOVERED, false,
				Bootstrap.AUTO, null, (minInstances != null) ? Integer.valueOf(minInstances) : null, false);
		assertThat(variables.keySet()).as("variables that are not simulated").isEqualTo(IRRELEVANT);
		return settings;
	}

}
