package dev.viewstamped.internal.boot.context;

import java.util.List;
import java.util.function.Predicate;

import dev.viewstamped.internal.group.GroupSettings.LocalReplica;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;

import org.springframework.util.ClassUtils;

/**
 * Ends the process of a deployed replica whose heap has run out, so that its platform
 * starts it again. {@code -XX:+ExitOnOutOfMemoryError} would also do so for a single
 * command that asks for too much, at one primary after another.
 */
public final class OutOfMemoryExit implements Runnable {

	private static final Log logger = NonBlockingLog.of(OutOfMemoryExit.class);

	private static final List<String> OPTIONS = List.of("ExitOnOutOfMemoryError", "CrashOnOutOfMemoryError");

	/** The status with which the first option exits. */
	private static final int STATUS = 3;

	private final Runtime runtime = Runtime.getRuntime();

	public OutOfMemoryExit() {
		// Catching this error must not ask the class loader, which would need memory
		ClassUtils.resolveClassName(OutOfMemoryError.class.getName(), getClass().getClassLoader());
	}

	/**
	 * Object to a JVM that ends at any {@link OutOfMemoryError}, if it runs handlers.
	 * @param enabled returns the effective value of a JVM option
	 * @throws StartupException if a group of several replicas would lose its state
	 */
	public static void checkOptions(ReplicaGroup group, Predicate<String> enabled) {
		String option = OPTIONS.stream().filter(enabled).findFirst().orElse(null);
		LocalReplica replica = group.settings().replica();
		if (option == null || replica == null || group.isWitness()) {
			return;
		}
		String problem = "With -XX:+%s, one oversized command ends every replica in turn".formatted(option);
		// The JVM reads this variable last, after JAVA_TOOL_OPTIONS and the command line
		String action = ("Remove the option. If a buildpack or the image adds it, set the environment variable "
				+ "_JAVA_OPTIONS=-XX:-%s. This process exits by itself if its heap really runs out.")
			.formatted(option);
		if (replica.storage() == null && !group.isOnlyReplica()) {
			throw new StartupException(problem + ", and a group in memory mode then loses its state", action);
		}
		logger.warn(problem + ". " + action);
	}

	/** Exit without a message, which would need memory and could block. */
	@Override
	public void run() {
		this.runtime.halt(STATUS);
	}

}
