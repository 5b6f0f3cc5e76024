package dev.viewstamped.internal.feature.activity;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

import dev.viewstamped.GroupCondition.Code;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.protocol.replica.port.Time;
import dev.viewstamped.internal.protocol.replica.report.Condition;
import dev.viewstamped.internal.protocol.replica.report.ReplicaReport;
import dev.viewstamped.internal.protocol.replica.report.Role;
import dev.viewstamped.internal.runtime.VrNode;
import dev.viewstamped.internal.spi.GroupExtension;
import dev.viewstamped.internal.support.LibraryNames;
import dev.viewstamped.internal.template.CommandObserver;
import dev.viewstamped.internal.thread.GroupThreads;
import org.jspecify.annotations.Nullable;

/**
 * The group's throughput and the latency of this instance's calls, sampled every second
 * for ten minutes. The throughput is derived from the replica's reports, so it costs
 * nothing per command.
 */
public final class Activity implements CommandObserver {

	static final int MAX_SAMPLES = 600;

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private final LatencyHistogram latencies = new LatencyHistogram();

	private final LoadMeter loadMeter = new LoadMeter();

	private final Deque<Sample> samples = new ArrayDeque<>();

	/** The previous report, or {@code null} if no rate can be computed from it. */
	private @Nullable ReplicaReport previous;

	private long previousNanos;

	/**
	 * Record the latency of a call. The library's own calls are left out, because some of
	 * them wait on purpose.
	 */
	@Override
	public void completed(String command, String outcome, long nanos) {
		if (!command.startsWith(LibraryNames.PREFIX) || command.equals(DemoWrites.COMMAND)) {
			this.latencies.record(nanos);
		}
	}

	public GroupExtension sampler(VrNode node, HandlerRegistry handlers, Time time, GroupThreads threads) {
		return new GroupExtension() {

			@Override
			public void start() {
				// The sampling ends when the group closes its threads
				threads.repeat(INTERVAL, () -> sample(node.currentReport().replica(), totals(handlers),
						TimeUnit.NANOSECONDS.toMillis(time.wallClockNanos()), time.monotonicNanos()));
			}

		};
	}

	private static Map<String, Long> totals(HandlerRegistry handlers) {
		return handlers.commandNames().stream().collect(Collectors.toMap(Function.identity(), handlers::executedNanos));
	}

	synchronized void sample(@Nullable ReplicaReport replica, Map<String, Long> executedNanos, long epochMillis,
			long nowNanos) {
		ReplicaReport before = this.previous;
		Long commands = null;
		if (replica != null && before != null && continues(before, replica)) {
			commands = Math
				.round((replica.appliedNumber() - before.appliedNumber()) * 1e9 / (nowNanos - this.previousNanos));
		}
		// Keep this report for the next rate if the replica is available, or has just
		// yielded a rate. So a lost quorum shows as 0, and a startup as no value
		this.previous = (replica != null && (replica.available() || commands != null)) ? replica : null;
		Load load = (replica != null)
				? this.loadMeter.sample(replica.statistics().queue(), executedNanos, nowNanos - this.previousNanos)
				: null;
		this.previousNanos = nowNanos;
		if (this.samples.size() == MAX_SAMPLES) {
			this.samples.removeFirst();
		}
		this.samples.addLast(new Sample(epochMillis, commands, this.latencies.drain(),
				(replica != null && replica.role() == Role.PRIMARY) ? load : null));
	}

	/**
	 * Return whether the replica applied the entries between two reports as they were
	 * committed, rather than by recovering or by installing a checkpoint.
	 */
	private static boolean continues(ReplicaReport before, ReplicaReport now) {
		Condition condition = now.condition();
		boolean catchingUp = condition != null
				&& (condition.code() == Code.RECOVERING || condition.code() == Code.STATE_TRANSFER);
		return now.status().hasLog() && !catchingUp && now.groupId().equals(before.groupId())
				&& now.appliedNumber() >= before.appliedNumber()
				&& now.statistics().transferredPages() == before.statistics().transferredPages();
	}

	/**
	 * Return the samples that were taken at or after a time, oldest first.
	 */
	public synchronized List<Sample> samplesFrom(long epochMillis) {
		return this.samples.stream().filter((sample) -> sample.epochMillis() >= epochMillis).toList();
	}

	/**
	 * The activity of one second.
	 *
	 * @param epochMillis the end of that second
	 * @param commandsPerSecond the rate of log entries, or {@code null} if this instance
	 * cannot tell
	 * @param latency the latency of this instance's calls, or {@code null} if none
	 * completed
	 * @param load the load on this instance, or {@code null} if it is not the primary
	 */
	public record Sample(long epochMillis, @Nullable Long commandsPerSecond, @Nullable Latency latency,
			@Nullable Load load) {

	}

	/**
	 * The load on the primary in one second.
	 *
	 * @param queueDelayNanos how long the oldest queued request had waited at its end
	 * @param refusals how often a request was refused as busy
	 * @param shares the commands that took the most time, with their fractions of the
	 * second
	 */
	public record Load(long queueDelayNanos, long refusals, Map<String, Double> shares) {

	}

	/**
	 * Percentiles of the time from a call to its outcome.
	 *
	 * @param medianNanos the median
	 * @param p99Nanos the 99th percentile
	 */
	public record Latency(long medianNanos, long p99Nanos) {
	}

}
