package dev.viewstamped.simulator;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import dev.viewstamped.internal.node.IncarnationEnd;
import dev.viewstamped.internal.node.NodeState;
import dev.viewstamped.internal.protocol.discovery.Decision;
import dev.viewstamped.internal.protocol.handshake.Handshake;
import dev.viewstamped.internal.protocol.replica.successor.ForcedRecoveryPhase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that whole simulated groups reach every transition of a node, every rule of
 * discovery and of the handshake, and every phase of a recovery. It uses stories, so that
 * no change of the random runs can make it fail.
 */
@DisabledIfSystemProperty(named = "seed", matches = ".+")
@Tag("thorough")
class PolicyCoverageTests {

	private static final List<String> STORIES = List.of("autopilot.AutopilotLifeTests",
			"autopilot.AutopilotSettingsTests", "autopilot.AutopilotStateTests", "autopilot.VolumeStoryTests",
			"autopilot.HandshakeStoryTests",
			"autopilot.UnmountedVolumeStoryTests#repairOfEachInstanceInTurnKeepsTheData",
			"autopilot.UnmountedVolumeStoryTests#instancesWithoutAVolumeNeitherFormNorJoinAGroup",
			"autopilot.AutopilotContinuityTests#copyOfAMapWaitsForTheOperator",
			"autopilot.AutopilotWaitTests#copyWaitsForASilentSurvivorUntilAnOperatorContinuesIt",
			"autopilot.AutopilotWaitTests#groupResumesWithoutInstancesThatHaveStoppedMeanwhile",
			"autopilot.AutopilotWaitTests#dismissedStandbyJoinsTheSuccessorByItself",
			"autopilot.AutopilotStoryTests#replicasWhosePeersAreAllGoneJoinAgain", "recovery.RemovedMemberStoryTests");

	@Test
	void storiesReachEveryTransitionRuleAndPhase() {
		List<Object> unreached = new ArrayList<>(NodeState.EDGES);
		Stream
			.<Object[]>of(IncarnationEnd.values(), Decision.Rule.values(), Handshake.Rule.values(),
					Handshake.Hint.values())
			.map(Arrays::asList)
			.forEach(unreached::addAll);
		// A replica drops an attempt in the step in which it ends
		Stream.of(ForcedRecoveryPhase.class.getDeclaredClasses())
			.filter((phase) -> phase.isRecord() && phase != ForcedRecoveryPhase.Ended.class)
			.forEach(unreached::add);
		unreached.removeAll(PolicyCoverage.reachedBy(() -> STORIES.forEach(PolicyCoverageTests::tell)));
		assertThat(unreached).isEmpty();
	}

	private static void tell(String stories) {
		String name = "dev.viewstamped.simulator." + stories;
		SummaryGeneratingListener listener = new SummaryGeneratingListener();
		LauncherFactory.create()
			.execute(LauncherDiscoveryRequestBuilder.request()
				.selectors(name.contains("#") ? DiscoverySelectors.selectMethod(name)
						: DiscoverySelectors.selectClass(name))
				.build(), listener);
		assertThat(listener.getSummary().getFailures()).as(stories)
			.map(TestExecutionSummary.Failure::getException)
			.isEmpty();
	}

}
