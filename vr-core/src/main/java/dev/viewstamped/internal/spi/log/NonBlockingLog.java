package dev.viewstamped.internal.spi.log;

import java.util.function.Consumer;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * The library's {@link Log}, which writes through the {@link LogQueue} so that logging
 * never blocks. An appender blocks when the process's output is not read, or while an
 * application thread holds its lock. That would stall the group if it hit one of the
 * group's threads, or a thread that holds a lock that they need.
 */
public final class NonBlockingLog implements Log {

	/** The system property that bypasses the queue, for tests that capture the log. */
	public static final String BLOCKING = "vr.logging.blocking";

	private final Log target;

	private final LogQueue queue;

	NonBlockingLog(Log target, LogQueue queue) {
		this.target = target;
		this.queue = queue;
	}

	public static Log of(Class<?> type) {
		Log target = LogFactory.getLog(type);
		return Boolean.getBoolean(BLOCKING) ? target : new NonBlockingLog(target, LogQueue.SHARED);
	}

	private void write(Object message, Consumer<String> level) {
		this.queue.add(String.valueOf(message), level);
	}

	@Override
	public boolean isTraceEnabled() {
		return this.target.isTraceEnabled();
	}

	@Override
	public void trace(Object message) {
		trace(message, null);
	}

	@Override
	public void trace(Object message, @Nullable Throwable cause) {
		if (isTraceEnabled()) {
			write(message, (text) -> this.target.trace(text, cause));
		}
	}

	@Override
	public boolean isDebugEnabled() {
		return this.target.isDebugEnabled();
	}

	@Override
	public void debug(Object message) {
		debug(message, null);
	}

	@Override
	public void debug(Object message, @Nullable Throwable cause) {
		if (isDebugEnabled()) {
			write(message, (text) -> this.target.debug(text, cause));
		}
	}

	@Override
	public boolean isInfoEnabled() {
		return this.target.isInfoEnabled();
	}

	@Override
	public void info(Object message) {
		info(message, null);
	}

	@Override
	public void info(Object message, @Nullable Throwable cause) {
		if (isInfoEnabled()) {
			write(message, (text) -> this.target.info(text, cause));
		}
	}

	@Override
	public boolean isWarnEnabled() {
		return this.target.isWarnEnabled();
	}

	@Override
	public void warn(Object message) {
		warn(message, null);
	}

	@Override
	public void warn(Object message, @Nullable Throwable cause) {
		if (isWarnEnabled()) {
			write(message, (text) -> this.target.warn(text, cause));
		}
	}

	@Override
	public boolean isErrorEnabled() {
		return this.target.isErrorEnabled();
	}

	@Override
	public void error(Object message) {
		error(message, null);
	}

	@Override
	public void error(Object message, @Nullable Throwable cause) {
		if (isErrorEnabled()) {
			write(message, (text) -> this.target.error(text, cause));
		}
	}

	@Override
	public boolean isFatalEnabled() {
		return this.target.isFatalEnabled();
	}

	@Override
	public void fatal(Object message) {
		fatal(message, null);
	}

	@Override
	public void fatal(Object message, @Nullable Throwable cause) {
		if (isFatalEnabled()) {
			write(message, (text) -> this.target.fatal(text, cause));
		}
	}

}
