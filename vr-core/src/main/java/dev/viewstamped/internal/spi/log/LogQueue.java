package dev.viewstamped.internal.spi.log;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Passes log lines to the logging system on a thread of its own, so that an appender that
 * blocks holds up only that thread. When the queue is full, the oldest line is dropped,
 * because the latest lines are the most likely to explain a failure.
 */
public final class LogQueue {

	/** The single queue for all groups in this process, which share their appenders. */
	public static final LogQueue SHARED = new LogQueue(LogFactory.getLog(LogQueue.class), System::nanoTime);

	static final int MAX_LINES = 4096;

	private static final String THREAD = "vr-log";

	/**
	 * The queueing delay from which a log line gets a note that it was written late,
	 * because its timestamp shows when it was written and not when it was logged.
	 */
	private static final long LATE_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Log dropLog;

	private final LongSupplier nanoTime;

	private final Deque<Line> lines = new ArrayDeque<>();

	private boolean writing;

	/** The time at which the log thread dequeued the line that it is writing. */
	private long takenNanos;

	private boolean hasThread;

	private long dropped;

	/** The number of dropped lines that a warning has already reported. */
	private long mentioned;

	LogQueue(Log dropLog, LongSupplier nanoTime) {
		this.dropLog = dropLog;
		this.nanoTime = nanoTime;
	}

	/**
	 * Queue a line, together with the name and the MDC of the calling thread. Never
	 * blocks.
	 */
	void add(String message, Consumer<String> target) {
		Line line = new Line(message, target, Thread.currentThread().getName(), Mdc.copy(), this.nanoTime.getAsLong());
		synchronized (this) {
			if (this.lines.size() == MAX_LINES) {
				this.lines.remove();
				this.dropped++;
			}
			this.lines.add(line);
			notifyAll();
			if (!this.hasThread) {
				startThread();
			}
		}
	}

	private void startThread() {
		Thread thread = new Thread(null, this::run, THREAD, 0, false);
		thread.setDaemon(true);
		thread.setContextClassLoader(LogQueue.class.getClassLoader());
		try {
			thread.start();
			this.hasThread = true;
		}
		catch (OutOfMemoryError _) {
			// The process has too many threads. The line stays queued, and the next one
			// tries again
		}
	}

	private void run() {
		for (Line line = next(); line != null; line = next()) {
			try {
				write(line);
			}
			catch (RuntimeException | Error _) {
				// Count the line as dropped, because a logging failure cannot be logged
				countDropped();
			}
		}
	}

	private synchronized @Nullable Line next() {
		this.writing = false;
		notifyAll();
		if (this.lines.isEmpty()) {
			await(IDLE_NANOS);
		}
		this.writing = !this.lines.isEmpty();
		this.hasThread = this.writing;
		this.takenNanos = this.nanoTime.getAsLong();
		return this.lines.poll();
	}

	private void write(Line line) {
		long missing = takeUnmentioned();
		if (missing > 0) {
			this.dropLog.warn("Dropped " + missing + " log lines, because the log output was blocked or too slow. "
					+ "Check whatever reads this process's output");
		}
		long waitedNanos = this.nanoTime.getAsLong() - line.queuedNanos();
		try {
			Thread.currentThread().setName(THREAD + "/" + line.thread());
			Mdc.set(line.context());
			line.target()
				.accept((waitedNanos < LATE_NANOS) ? line.message()
						: line.message() + " (written " + TimeUnit.NANOSECONDS.toSeconds(waitedNanos) + " s late)");
		}
		finally {
			Mdc.set(Map.of());
			Thread.currentThread().setName(THREAD);
		}
	}

	private synchronized long takeUnmentioned() {
		long missing = this.dropped - this.mentioned;
		this.mentioned = this.dropped;
		return missing;
	}

	private synchronized void countDropped() {
		this.dropped++;
	}

	/**
	 * Return the number of lines that were dropped since the process started.
	 */
	public synchronized long dropped() {
		return this.dropped;
	}

	/**
	 * Wait until all queued lines are written, for example before the process exits. If a
	 * line is being written, the timeout counts from the start of that write, so this
	 * returns at once if the appender has already been blocked for longer.
	 */
	public synchronized void flush(Duration timeout) {
		long deadlineNanos = (this.writing ? this.takenNanos : this.nanoTime.getAsLong()) + timeout.toNanos();
		while ((this.writing || !this.lines.isEmpty()) && !Thread.currentThread().isInterrupted()) {
			long remainingNanos = deadlineNanos - this.nanoTime.getAsLong();
			if (remainingNanos <= 0) {
				return;
			}
			await(remainingNanos);
		}
	}

	private void await(long nanos) {
		try {
			TimeUnit.NANOSECONDS.timedWait(this, nanos);
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
		}
	}

	private record Line(String message, Consumer<String> target, String thread, Map<?, ?> context, long queuedNanos) {
	}

}
