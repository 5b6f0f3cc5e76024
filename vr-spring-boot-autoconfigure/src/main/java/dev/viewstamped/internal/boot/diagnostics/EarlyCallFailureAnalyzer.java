package dev.viewstamped.internal.boot.diagnostics;

import dev.viewstamped.CommandOutcomeUnknownException;
import dev.viewstamped.GroupInitializer;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/**
 * Failure analyzer for a command or query that a bean sent during startup, before the
 * group was ready.
 */
class EarlyCallFailureAnalyzer extends AbstractFailureAnalyzer<VrException> {

	@Override
	protected @Nullable FailureAnalysis analyze(Throwable rootFailure, VrException cause) {
		if (!(cause instanceof ReplicaUnavailableException || cause instanceof CommandOutcomeUnknownException)) {
			return null;
		}
		return new FailureAnalysis(
				"A command or query that was sent during application startup failed: " + cause.getMessage(),
				"Send it from a " + GroupInitializer.class.getName()
						+ " bean, which is called once enough members of the group have started.",
				cause);
	}

}
