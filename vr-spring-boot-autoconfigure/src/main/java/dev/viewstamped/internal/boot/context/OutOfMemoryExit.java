package dev.viewstamped.internal.boot.context;

import java.lang.management.ManagementFactory;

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

	private static final String OPTION = "-XX:+ExitOnOutOfMemoryError";

	/** The status with which that option exits. */
	private static final int STATUS = 3;

	private final Runtime runtime = Runtime.getRuntime();

	public OutOfMemoryExit() {
		// Catching this error must not ask the class loader, which would need memory
		ClassUtils.resolveClassName(OutOfMemoryError.class.getName(), getClass().getClassLoader());
		if (ManagementFactory.getRuntimeMXBean().getInputArguments().contains(OPTION)) {
			logger.warn("Remove " + OPTION + ", with which one oversized command ends every replica in turn. "
					+ "This process exits by itself if its heap really runs out");
		}
	}

	/** Exit without a message, which would need memory and could block. */
	@Override
	public void run() {
		this.runtime.halt(STATUS);
	}

}
