package dev.viewstamped.simulator.naive;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that every mutation still matches the main sources, in a build that does not run
 * the mutations. There, {@link NaiveRule} aborts a test with the tag {@code mutation}
 * once it has checked the match.
 */
@DisabledIfSystemProperty(named = "thorough", matches = "true")
@DisabledIfSystemProperty(named = "test", matches = ".*")
class MutationSnippetsTests {

	@Test
	void everySnippetOccursOnceInTheMainSources() {
		SummaryGeneratingListener listener = new SummaryGeneratingListener();
		LauncherFactory.create()
			.execute(LauncherDiscoveryRequestBuilder.request()
				.selectors(DiscoverySelectors.selectPackage("dev.viewstamped"))
				.filters(TagFilter.includeTags("mutation"))
				.build(), listener);
		TestExecutionSummary summary = listener.getSummary();
		assertThat(summary.getFailures())
			.map((failure) -> failure.getTestIdentifier().getUniqueId() + ": " + failure.getException())
			.isEmpty();
		assertThat(summary.getTestsAbortedCount()).as("mutations that were checked").isGreaterThan(400);
	}

}
