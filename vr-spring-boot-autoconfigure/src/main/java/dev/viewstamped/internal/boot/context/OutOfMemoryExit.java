package dev.viewstamped.internal.boot.context;

import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;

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

	private final byte[] message = "The replica has run out of memory, so this process exits\n"
		.getBytes(StandardCharsets.US_ASCII);

	private final Runtime runtime = Runtime.getRuntime();

	private final PrintStream errors = System.err;

	public OutOfMemoryExit() {
		// Catching this error must not ask the class loader, which would need memory
		ClassUtils.resolveClassName(OutOfMemoryError.class.getName(), getClass().getClassLoader());
		if (ManagementFactory.getRuntimeMXBean().getInputArguments().contains(OPTION)) {
			logger.warn("Remove " + OPTION + ", with which one oversized command ends every replica in turn. "
					+ "This process exits by itself if its heap really runs out");
		}
	}

	@Override
	public void run() {
		try {
			this.errors.write(this.message, 0, this.message.length);
		}
		finally {
			this.runtime.halt(STATUS);
		}
	}

}
