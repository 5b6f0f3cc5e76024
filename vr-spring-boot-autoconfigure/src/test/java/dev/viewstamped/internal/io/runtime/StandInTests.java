package dev.viewstamped.internal.io.runtime;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EventLoop} with several threads, half of which stand in for its own.
 */
class StandInTests {

	private static final int THREADS = 4;

	private static final int EVENTS = 50_000;

	private final Mailbox<Event> mailbox = new Mailbox<>((event) -> 0);

	private final CountingHandler handler = new CountingHandler();

	private final EventLoop<Event> loop = new EventLoop<>("test-loop", this.mailbox, this.handler,
			new LoopTime(new SystemTime(Clock.systemUTC())), Duration.ofMinutes(10).toNanos());

	@Test
	void eachEventIsHandledOnceInOrderByOneThreadAtATime() throws InterruptedException {
		this.loop.start();
		List<Thread> threads = new ArrayList<>();
		for (int i = 0; i < THREADS; i++) {
			int sender = i;
			threads.add(new Thread(() -> send(sender)));
		}
		threads.forEach(Thread::start);
		for (Thread thread : threads) {
			thread.join();
		}
		Awaitility.await().atMost(Duration.ofSeconds(60)).until(this.mailbox::isEmpty);
		assertThat(this.loop.stop(Duration.ofSeconds(60))).isTrue();
		assertThat(this.handler.handled).isEqualTo(THREADS * EVENTS);
		assertThat(this.handler.problems).isEmpty();
	}

	private void send(int sender) {
		for (int number = 0; number < EVENTS; number++) {
			Event event = new Event(sender, number);
			if (sender % 2 == 0) {
				standIn(event);
			}
			else {
				this.mailbox.put(event);
			}
		}
	}

	private void standIn(Event event) {
		this.mailbox.add(event, Integer.MAX_VALUE, Long.MAX_VALUE);
		this.loop.standIn();
	}

	private record Event(int sender, int number) {

	}

	/**
	 * Nothing here is safe for several threads.
	 */
	private static final class CountingHandler implements EventLoop.Handler<Event> {

		private final int[] next = new int[THREADS];

		private final List<String> problems = new ArrayList<>();

		private int handled;

		@Override
		public void start() {
		}

		@Override
		public void handle(Event event) {
			this.handled++;
			if (this.next[event.sender()]++ != event.number()) {
				this.problems.add(event + " after " + this.next[event.sender()]);
			}
		}

		@Override
		public void tick() {
		}

		@Override
		public boolean flush() {
			return false;
		}

		@Override
		public void gap(Mailbox<Event> mailbox, long nanos) {
			this.problems.add("gap");
		}

		@Override
		public void end(Mailbox<Event> mailbox, @Nullable Throwable failure) {
			if (failure != null) {
				this.problems.add(failure.toString());
			}
		}

	}

}
