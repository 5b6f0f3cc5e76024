package dev.viewstamped.internal.status;

/**
 * What an operator can do about a full quota.
 */
public final class QuotaAdvice {

	private static final String REMEDY = "Remove entries, or increase the heap or vr.limits.state-size on all replicas";

	/** The advice for this JVM, without a full stop. */
	public static final String TEXT = text(JvmMemory.CURRENT);

	private QuotaAdvice() {
	}

	static String text(JvmMemory memory) {
		return (memory.heapBytes() > memory.containerBytes() / 3 || memory.exceedsContainer()) ? REMEDY : REMEDY
				+ ". The heap has only %s of the %s MB of this container or machine. The JVM takes a quarter by default, and -Xmx can give it up to %s MB"
					.formatted(memory.heapBytes() >> 20, memory.containerBytes() >> 20, memory.maxHeapBytes() >> 20);
	}

}
