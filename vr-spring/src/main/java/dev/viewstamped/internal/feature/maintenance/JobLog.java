package dev.viewstamped.internal.feature.maintenance;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

/** Logs the start, progress and end of the primary's index builds and migrations. */
final class JobLog {

	private static final Log logger = NonBlockingLog.of(JobLog.class);

	private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final Map<Job, Times> running = new HashMap<>();

	void update(List<PendingJob> jobs, long nowNanos) {
		for (Job job : List.copyOf(this.running.keySet())) {
			if (jobs.stream().map(PendingJob::job).noneMatch(job::equals)) {
				long nanos = nowNanos - Objects.requireNonNull(this.running.remove(job)).startNanos();
				logger.info("The %s has ended after %s ms".formatted(job, TimeUnit.NANOSECONDS.toMillis(nanos)));
			}
		}
		jobs.stream()
			.filter((job) -> job.job().kind() != Job.Kind.EXPIRY && job.entries() > 0 && !job.failed())
			.forEach((job) -> update(job, nowNanos));
	}

	private void update(PendingJob pending, long nowNanos) {
		Times times = this.running.get(pending.job());
		if (times == null || nowNanos - times.loggedNanos() >= INTERVAL_NANOS) {
			this.running.put(pending.job(), new Times((times != null) ? times.startNanos() : nowNanos, nowNanos));
			logger.info("The %s %s: %s entries are done, and the map has %s".formatted(pending.job(),
					(times == null && pending.processed() == 0) ? "starts" : "continues", pending.processed(),
					pending.entries()));
		}
	}

	void reset() {
		this.running.clear();
	}

	private record Times(long startNanos, long loggedNanos) {
	}

}
