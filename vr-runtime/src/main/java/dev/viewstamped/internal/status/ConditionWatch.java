package dev.viewstamped.internal.status;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.GroupCondition;
import dev.viewstamped.GroupCondition.Code;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Logs why a replica or client is unavailable once the problem has outlasted a grace
 * period, and logs when it is resolved. Recovery is part of every start, so it is logged
 * as a warning only if it takes a long time. Progress is logged while a condition
 * persists.
 */
final class ConditionWatch {

	private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final long LONG_RECOVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

	private final Log log;

	private final long graceNanos;

	private @Nullable Code code;

	private long sinceNanos;

	private @Nullable Code announced;

	private Severity announcedSeverity = Severity.NONE;

	private List<?> progress = List.of();

	private long writtenNanos;

	ConditionWatch(Log log, long graceNanos) {
		this.log = log;
		this.graceNanos = graceNanos;
	}

	/**
	 * Compare the current condition with the previous one, and log any change.
	 * @param node the name under which operators see the node
	 * @param progress a value that changes when the node makes progress. Changes are
	 * logged at most once per second
	 * @param stopped whether the condition has stopped the node
	 * @param now the current time
	 */
	void accept(String node, NodeReport report, List<?> progress, boolean stopped, long now) {
		Diagnosis diagnosis = report.diagnosis();
		if (diagnosis == null) {
			this.code = null;
			logResolved(node);
			return;
		}
		if (!diagnosis.code().equals(this.code)) {
			this.code = diagnosis.code();
			this.sinceNanos = now;
		}
		boolean changed = !diagnosis.code().equals(this.announced);
		Severity severity = severity(diagnosis.code(), stopped, now - this.sinceNanos);
		if (severity.compareTo(changed ? Severity.NONE : this.announcedSeverity) > 0) {

			this.announced = diagnosis.code();
			this.announcedSeverity = severity;
			write(severity, node, report, progress, now);
		}
		else if (!changed && !progress.equals(this.progress) && now - this.writtenNanos >= PROGRESS_NANOS) {
			// Log updates of a condition at INFO. Updates of no-quorum keep the original
			// log level, because they add the advice on what the operator should do
			write((diagnosis.code() == Code.NO_QUORUM) ? this.announcedSeverity : Severity.INFO, node, report, progress,
					now);
		}
	}

	private Severity severity(Code code, boolean stopped, long nanos) {
		if (stopped) {
			return Severity.ERROR;
		}
		if (nanos < this.graceNanos) {
			return Severity.NONE;
		}
		return (code == Code.RECOVERING && nanos < LONG_RECOVERY_NANOS) ? Severity.INFO : Severity.WARN;
	}

	private void write(Severity severity, String node, NodeReport report, List<?> progress, long now) {
		this.progress = progress;
		this.writtenNanos = now;
		GroupCondition condition = Objects.requireNonNull(report.condition());
		String line = node + ": " + condition.code().label() + ": " + condition.message();
		switch (severity) {
			case ERROR -> this.log.error(line, Objects.requireNonNull(report.diagnosis()).condition().cause());
			case WARN -> this.log.warn(line);
			default -> this.log.info(line);
		}
	}

	private void logResolved(String node) {
		if (this.announced != null) {
			this.log.info(node + ": '" + this.announced.label() + "' is resolved");
			this.announced = null;
		}
	}

	private enum Severity {

		NONE, INFO, WARN, ERROR

	}

}
