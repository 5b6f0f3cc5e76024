package dev.viewstamped.internal.boot.diagnostics;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.web.server.PortInUseException;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Failure analyzer for a {@link PortInUseException} when several replicas run on one
 * machine. Takes precedence over Spring Boot's own analyzer.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
class ReplicaPortInUseFailureAnalyzer extends AbstractFailureAnalyzer<PortInUseException> {

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, PortInUseException cause) {
		return new FailureAnalysis(
				"Property 'server.port' has the value '" + cause.getPort() + "': Port " + cause.getPort()
						+ " was already in use by another process, possibly another replica",
				"Stop the process that listens on port " + cause.getPort() + ", or set 'server.port' to a "
						+ "different port. If 'vr.members' is set, also update this member's port in that list on all "
						+ "members. In embedded mode, the replicas use consecutive ports.",
				cause);
	}

}
