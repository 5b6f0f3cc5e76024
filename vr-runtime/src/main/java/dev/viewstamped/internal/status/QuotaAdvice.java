package dev.viewstamped.internal.status;

import java.lang.management.ManagementFactory;

import com.sun.management.OperatingSystemMXBean;

/**
 * What an operator can do about a full quota.
 */
public final class QuotaAdvice {

	private static final String REMEDY = "Remove entries, or increase the heap or vr.limits.state-size on all replicas";

	/** The advice for this JVM, without a full stop. */
	public static final String TEXT = text(Runtime.getRuntime().maxMemory(), memoryBytes());

	private QuotaAdvice() {
	}

	static String text(long heapBytes, long memoryBytes) {
		return (heapBytes > memoryBytes / 3) ? REMEDY : REMEDY
				+ ". The heap has only %s of the %s MB of this container or machine. The JVM takes a quarter by default, and 70 %% with -XX:MaxRAMPercentage=70"
					.formatted(heapBytes >> 20, memoryBytes >> 20);
	}

	/** Return the memory of the container or machine, or 0 if this JVM cannot tell. */
	private static long memoryBytes() {
		return (ModuleLayer.boot().findModule("jdk.management").isPresent()
				&& ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system)
						? system.getTotalMemorySize() : 0;
	}

}
