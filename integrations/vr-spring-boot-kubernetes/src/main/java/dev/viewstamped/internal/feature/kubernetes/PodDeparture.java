package dev.viewstamped.internal.feature.kubernetes;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.platform.Departure;
import dev.viewstamped.internal.spi.platform.PodName;
import org.apache.commons.logging.Log;

/**
 * Determines whether this pod is being removed by a scale-down or merely restarted, which
 * Kubernetes does not report. If the StatefulSet was deleted or scaled to zero, no group
 * remains for the pod to leave, so this does not count as a departure.
 */
public final class PodDeparture implements Departure {

	private static final Log logger = NonBlockingLog.of(PodDeparture.class);

	private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Cluster cluster;

	private final PodName pod;

	private final LongSupplier nanoTime;

	private long checkedNanos;

	private boolean expected;

	private boolean unknown;

	/**
	 * Create a new instance.
	 * @param cluster provides the StatefulSet, which is read at most once per second
	 * @param pod the pod that runs this instance
	 * @param nanoTime the monotonic clock
	 */
	public PodDeparture(Cluster cluster, PodName pod, LongSupplier nanoTime) {
		this.cluster = cluster;
		this.pod = pod;
		this.nanoTime = nanoTime;
		this.checkedNanos = nanoTime.getAsLong() - INTERVAL_NANOS;
	}

	@Override
	public synchronized boolean isExpected() {
		long now = this.nanoTime.getAsLong();
		if (!this.unknown && now - this.checkedNanos >= INTERVAL_NANOS) {
			this.expected = check();
			this.checkedNanos = now;
		}
		return this.expected;
	}

	private boolean check() {
		try {
			ObservedStatefulSet set = this.cluster.read();
			return set != null && set.replicas() > 0 && this.pod.ordinal() >= set.replicas();
		}
		catch (RuntimeException ex) {
			this.unknown = true;
			logger.warn("Cannot determine whether a scale-down is removing pod " + this.pod
					+ ", so it shuts down as it would for a restart", ex);
			return false;
		}
	}

}
