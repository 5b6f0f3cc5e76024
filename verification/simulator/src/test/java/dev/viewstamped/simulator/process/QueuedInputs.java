package dev.viewstamped.simulator.process;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.BooleanSupplier;

/**
 * The inputs that are queued for a paused process. Messages are buffered up to a limit,
 * whereas the results of background threads are never dropped.
 */
final class QueuedInputs {

	private static final int MAX_MESSAGES = 1000;

	private final Deque<Runnable> messages = new ArrayDeque<>();

	private final Deque<Runnable> results = new ArrayDeque<>();

	void addMessage(Runnable message) {
		if (this.messages.size() < MAX_MESSAGES) {
			this.messages.addLast(message);
		}
	}

	void addResult(Runnable result) {
		this.results.addLast(result);
	}

	void dropMessages() {
		this.messages.clear();
	}

	void clear() {
		this.messages.clear();
		this.results.clear();
	}

	/**
	 * Process the queued inputs when the process resumes.
	 * @param alive whether the process is still alive
	 */
	void run(BooleanSupplier alive) {
		while (alive.getAsBoolean() && !this.results.isEmpty()) {
			this.results.removeFirst().run();
		}
		while (alive.getAsBoolean() && !this.messages.isEmpty()) {
			this.messages.removeFirst().run();
		}
	}

}
