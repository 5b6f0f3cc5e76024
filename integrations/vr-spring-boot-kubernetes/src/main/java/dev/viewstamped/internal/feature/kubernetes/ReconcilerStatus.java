package dev.viewstamped.internal.feature.kubernetes;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.platform.ControllerReport;
import dev.viewstamped.internal.spi.platform.ControllerReport.Blocked;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Tracks and logs a Kubernetes reconciler's last action and what currently blocks it.
 * Each blocking reason is logged once.
 */
final class ReconcilerStatus {

	private static final Log logger = NonBlockingLog.of(ReconcilerStatus.class);

	private final String name;

	private volatile ControllerReport report;

	ReconcilerStatus(String name) {
		this.name = name;
		this.report = new ControllerReport(name, null, null);
	}

	ControllerReport report() {
		return this.report;
	}

	void recordAction(String action) {
		logger.info("Reconciliation of " + this.name + ": " + action);
		this.report = new ControllerReport(this.name, action, null);
	}

	void recordDecision(ReconcilerAction decision) {
		if (decision instanceof ReconcilerAction.Rest rest && !rest.reason().equals(this.report.lastAction())) {
			recordAction(rest.reason());
		}
		block((decision instanceof ReconcilerAction.Wait wait) ? new Blocked(wait.code(), wait.message()) : null);
	}

	void recordFailure(String code, String message) {
		block(new Blocked(code, message));
	}

	private void block(@Nullable Blocked blocked) {
		Blocked before = this.report.blocked();
		if (blocked != null && (before == null || !before.code().equals(blocked.code()))) {
			logger
				.info("Reconciliation of " + this.name + " is waiting (" + blocked.code() + "): " + blocked.message());
		}
		this.report = new ControllerReport(this.name, this.report.lastAction(), blocked);
	}

}
