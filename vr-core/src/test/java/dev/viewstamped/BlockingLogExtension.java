package dev.viewstamped;

import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.junit.jupiter.api.extension.Extension;

/**
 * Makes the library write its log lines on the calling thread, so that a test can check
 * the log as soon as a call has returned. JUnit loads this before any test of a module
 * that uses these fixtures. Child processes log as in production.
 */
public final class BlockingLogExtension implements Extension {

	public BlockingLogExtension() {
		System.setProperty(NonBlockingLog.BLOCKING, "true");
	}

}
