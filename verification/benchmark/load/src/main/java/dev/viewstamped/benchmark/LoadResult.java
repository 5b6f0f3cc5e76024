package dev.viewstamped.benchmark;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.DataFormatException;

import org.HdrHistogram.Histogram;

/**
 * The measurements of one load. Passed between processes as a line of text.
 *
 * @param latency the operation latencies, in nanoseconds
 * @param seconds the duration of the measurement
 * @param replicaCpuSeconds the CPU time of the replicas during the measurement
 * @param loadCpuSeconds the CPU time of the load generator's process during the
 * measurement
 * @param idleSeconds the idle time of all cores during the measurement, or NaN if unknown
 * @param errors the number of failed operations
 * @param violations the number of replies with an unexpected version
 * @param drained whether all lanes finished
 * @param perSecond the number of acknowledged operations in each second of the
 * measurement
 * @param gap the longest period without an acknowledgement
 */
public record LoadResult(Histogram latency, double seconds, double replicaCpuSeconds, double loadCpuSeconds,
		double idleSeconds, long errors, long violations, boolean drained, List<Long> perSecond, Gap gap) {

	private static final long MAX_NANOS = 120_000_000_000L;

	static Histogram emptyHistogram() {
		return new Histogram(MAX_NANOS, 3);
	}

	/**
	 * Return the throughput.
	 * @return operations per second
	 */
	public double throughput() {
		return this.latency.getTotalCount() / this.seconds;
	}

	/**
	 * Return the latency at a percentile.
	 * @return the latency in microseconds
	 */
	public double micros(double percentile) {
		return this.latency.getValueAtPercentile(percentile) / 1e3;
	}

	/**
	 * Return the CPU cost of the replicas.
	 * @return milliseconds per 1,000 operations
	 */
	public double replicaCpuMillisPerThousand() {
		return millisPerThousand(this.replicaCpuSeconds);
	}

	/**
	 * Return the CPU cost of the load generator, which includes the system's client.
	 * @return milliseconds per 1,000 operations
	 */
	public double loadCpuMillisPerThousand() {
		return millisPerThousand(this.loadCpuSeconds);
	}

	private double millisPerThousand(double cpuSeconds) {
		return cpuSeconds * 1e6 / Math.max(1, this.latency.getTotalCount());
	}

	/**
	 * Return how many cores were idle on average.
	 * @return the number of cores, or NaN if unknown
	 */
	public double idleCores() {
		return this.idleSeconds / this.seconds;
	}

	/**
	 * Format this result as a single line.
	 */
	public String format() {
		ByteBuffer buffer = ByteBuffer.allocate(this.latency.getNeededByteBufferCapacity());
		int length = this.latency.encodeIntoCompressedByteBuffer(buffer);
		String histogram = Base64.getEncoder().encodeToString(Arrays.copyOf(buffer.array(), length));
		String counts = this.perSecond.stream().map(String::valueOf).collect(Collectors.joining(","));
		return String.format(Locale.ROOT,
				"latency=%s seconds=%f replicaCpu=%f loadCpu=%f idle=%f errors=%d violations=%d drained=%b "
						+ "perSecond=%s gapStart=%d gapEnd=%d",
				histogram, this.seconds, this.replicaCpuSeconds, this.loadCpuSeconds, this.idleSeconds, this.errors,
				this.violations, this.drained, counts, this.gap.startMicros(), this.gap.endMicros());
	}

	/**
	 * Parse a result.
	 * @param line the output of {@link #format()}
	 */
	public static LoadResult parse(String line) {
		Map<String, String> fields = LoadSpec.fields(line);
		List<Long> perSecond = Arrays.stream(fields.get("perSecond").split(",")).map(Long::valueOf).toList();
		return new LoadResult(histogram(fields.get("latency")), Double.parseDouble(fields.get("seconds")),
				Double.parseDouble(fields.get("replicaCpu")), Double.parseDouble(fields.get("loadCpu")),
				Double.parseDouble(fields.get("idle")), Long.parseLong(fields.get("errors")),
				Long.parseLong(fields.get("violations")), Boolean.parseBoolean(fields.get("drained")), perSecond,
				new Gap(Long.parseLong(fields.get("gapStart")), Long.parseLong(fields.get("gapEnd"))));
	}

	private static Histogram histogram(String text) {
		try {
			return Histogram.decodeFromCompressedByteBuffer(ByteBuffer.wrap(Base64.getDecoder().decode(text)),
					MAX_NANOS);
		}
		catch (DataFormatException ex) {
			throw new IllegalArgumentException("Not a histogram: " + text, ex);
		}
	}

	/**
	 * A period without an acknowledgement.
	 *
	 * @param startMicros the time of the last acknowledgement before it, in microseconds
	 * since the Unix epoch
	 * @param endMicros the time of the first acknowledgement after it
	 */
	public record Gap(long startMicros, long endMicros) {

		static final Gap NONE = new Gap(0, 0);

		/**
		 * Return the length of the gap.
		 * @return the length in milliseconds
		 */
		public double millis() {
			return (this.endMicros - this.startMicros) / 1e3;
		}

	}

}
