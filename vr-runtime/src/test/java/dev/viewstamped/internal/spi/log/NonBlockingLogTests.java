package dev.viewstamped.internal.spi.log;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NonBlockingLog} and {@link LogQueue}. They are in this module because
 * it has Logback.
 */
@Timeout(value = 30, threadMode = ThreadMode.SEPARATE_THREAD)
class NonBlockingLogTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	private final Logger logback = (Logger) LoggerFactory.getLogger(getClass());

	private final Output output = new Output();

	private final AtomicLong nanos = new AtomicLong();

	private final Log target = LogFactory.getLog(getClass());

	private final LogQueue queue = new LogQueue(this.target, this.nanos::get);

	private final Log log = new NonBlockingLog(this.target, this.queue);

	@BeforeEach
	void attach() {
		this.output.start();
		this.logback.setAdditive(false);
		this.logback.setLevel(Level.INFO);
		this.logback.addAppender(this.output);
	}

	@AfterEach
	void detach() {
		this.output.unblocked.release();
		this.logback.detachAppender(this.output);
	}

	@Test
	void lineKeepsItsLoggerLevelCauseThreadAndContext() {
		try (MDC.MDCCloseable trace = MDC.putCloseable("traceId", "4711")) {
			this.log.warn("first", new IllegalStateException("cause"));
			assertThat(trace).isNotNull();
		}
		this.log.debug("disabled");
		this.log.info("second");
		assertThat(written()).containsExactly("first", "second");
		ILoggingEvent first = this.output.events.get(0);
		assertThat(first.getLoggerName()).isEqualTo(getClass().getName());
		assertThat(first.getLevel()).isEqualTo(Level.WARN);
		assertThat(first.getThrowableProxy().getMessage()).isEqualTo("cause");
		assertThat(first.getThreadName()).isEqualTo("vr-log/" + Thread.currentThread().getName());
		assertThat(first.getMDCPropertyMap()).containsEntry("traceId", "4711");
		assertThat(this.output.events.get(1).getMDCPropertyMap()).isEmpty();
	}

	@Test
	void blockedOutputCostsTheOldestLinesWhichAreCounted() {
		this.log.info("block");
		this.output.blocked.acquireUninterruptibly();
		for (int i = 0; i < LogQueue.MAX_LINES + 10; i++) {
			this.log.info("line " + i);
		}
		assertThat(this.queue.dropped()).isEqualTo(10);
		this.output.unblocked.release();
		List<String> lines = written();
		assertThat(lines).hasSize(LogQueue.MAX_LINES + 2).endsWith("line " + (LogQueue.MAX_LINES + 9));
		assertThat(lines.get(1)).startsWith("Dropped 10 log lines");
		assertThat(lines.get(2)).isEqualTo("line 10");
	}

	@Test
	void outputThatHasLongBeenBlockedDoesNotDelayTheShutdown() {
		this.log.info("block");
		this.output.blocked.acquireUninterruptibly();
		this.log.error("stopped");
		this.nanos.set(TIMEOUT.toNanos());
		assertThat(written()).isEmpty();
		this.output.unblocked.release();
		this.queue.flush(TIMEOUT.multipliedBy(2));
		assertThat(written()).containsExactly("block", "stopped (written 20 s late)");
	}

	@Test
	void failureOfTheLoggingSystemCostsOneLine() {
		this.queue.add("lost", (text) -> {
			throw new IllegalStateException(text);
		});
		this.log.info("next");
		assertThat(written()).endsWith("next");
		assertThat(this.queue.dropped()).isOne();
	}

	private List<String> written() {
		this.queue.flush(TIMEOUT);
		return this.output.events.stream().map(ILoggingEvent::getMessage).toList();
	}

	private static final class Output extends AppenderBase<ILoggingEvent> {

		private final List<ILoggingEvent> events = new CopyOnWriteArrayList<>();

		private final Semaphore blocked = new Semaphore(0);

		private final Semaphore unblocked = new Semaphore(0);

		@Override
		protected void append(ILoggingEvent event) {
			if (event.getMessage().equals("block")) {
				this.blocked.release();
				this.unblocked.acquireUninterruptibly();
			}
			event.prepareForDeferredProcessing();
			this.events.add(event);
		}

	}

}
