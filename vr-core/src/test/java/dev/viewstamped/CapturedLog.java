package dev.viewstamped;

import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Captures what is logged during a test. The tests of this module have no logging
 * library, so Commons Logging uses that of the JDK.
 */
public final class CapturedLog extends Handler implements BeforeEachCallback, AfterEachCallback {

	private final StringBuffer text = new StringBuffer();

	public String text() {
		return this.text.toString();
	}

	@Override
	public void beforeEach(ExtensionContext context) {
		Logger.getLogger("").addHandler(this);
	}

	@Override
	public void afterEach(ExtensionContext context) {
		Logger.getLogger("").removeHandler(this);
	}

	@Override
	public void publish(LogRecord record) {
		this.text.append(new SimpleFormatter().format(record));
	}

	@Override
	public void flush() {
	}

	@Override
	public void close() {
	}

}
