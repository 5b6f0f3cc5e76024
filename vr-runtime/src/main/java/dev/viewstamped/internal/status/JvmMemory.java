package dev.viewstamped.internal.status;

import java.lang.management.ManagementFactory;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.VMOption;
import org.jspecify.annotations.Nullable;

/**
 * The heap of a JVM, and the memory in which its whole process must fit.
 *
 * @param heapBytes the maximum heap
 * @param containerBytes the memory of the container or machine, or 0 if it is unknown
 */
public record JvmMemory(long heapBytes, long containerBytes) {

	/** This JVM. */
	public static final JvmMemory CURRENT = new JvmMemory(Runtime.getRuntime().maxMemory(), findContainerBytes());

	/** The classes, compiled code and threads of a web application. */
	private static final long FIXED_RESERVE_BYTES = 200L << 20;

	/** The collector's tables grow with the heap. */
	private static final int CONTAINER_PER_GROWING_RESERVE = 10;

	/** Return the largest heap that leaves the JVM enough room in the container. */
	public long maxHeapBytes() {
		return this.containerBytes - FIXED_RESERVE_BYTES - this.containerBytes / CONTAINER_PER_GROWING_RESERVE;
	}

	/** Return the smallest container that has room for the JVM beside this heap. */
	public long neededContainerBytes() {
		return (this.heapBytes + FIXED_RESERVE_BYTES) * CONTAINER_PER_GROWING_RESERVE
				/ (CONTAINER_PER_GROWING_RESERVE - 1);
	}

	public boolean exceedsContainer() {
		return this.containerBytes > 0 && this.heapBytes > maxHeapBytes();
	}

	/** Return the effective value of a boolean option of this JVM. */
	public static boolean isEnabled(String name) {
		VMOption option = option(name);
		return option != null && Boolean.parseBoolean(option.getValue());
	}

	private static long findContainerBytes() {
		if (ModuleLayer.boot().findModule("jdk.management").isEmpty()
				|| !(ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system)) {
			return 0;
		}
		// The option stands in for a limit that the JVM cannot see
		VMOption limit = option("MaxRAM");
		return (limit != null && limit.getOrigin() != VMOption.Origin.DEFAULT
				&& limit.getOrigin() != VMOption.Origin.ERGONOMIC)
						? Math.min(system.getTotalMemorySize(), Long.parseLong(limit.getValue()))
						: system.getTotalMemorySize();
	}

	private static @Nullable VMOption option(String name) {
		if (ModuleLayer.boot().findModule("jdk.management").isEmpty()) {
			return null;
		}
		HotSpotDiagnosticMXBean options = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
		try {
			return (options != null) ? options.getVMOption(name) : null;
		}
		catch (IllegalArgumentException _) {
			// This JVM has no such option
			return null;
		}
	}

}
