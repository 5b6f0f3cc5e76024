package dev.viewstamped.internal.template;

import java.util.ArrayDeque;
import java.util.Deque;

import org.jspecify.annotations.Nullable;

/**
 * Runs actions in the order in which their positions were reserved, whatever the order in
 * which they become known. Nothing blocks: an action runs on the thread that fills the
 * last gap before it.
 */
final class SubmissionOrder {

	private final Deque<Position> positions = new ArrayDeque<>();

	private volatile boolean empty = true;

	/**
	 * Return whether the actions of all positions have run.
	 */
	boolean isEmpty() {
		return this.empty;
	}

	/**
	 * Reserve the next position, which the caller must fill.
	 */
	synchronized Position reserve() {
		Position position = new Position();
		this.positions.add(position);
		this.empty = false;
		return position;
	}

	private synchronized void fill(Position position, Runnable action) {
		position.action = action;
		Position first;
		while ((first = this.positions.peek()) != null && first.action != null) {
			this.positions.remove();
			first.action.run();
		}
		this.empty = this.positions.isEmpty();
	}

	/**
	 * A position in the order.
	 */
	final class Position {

		private @Nullable Runnable action;

		/**
		 * Run an action after those of all earlier positions.
		 * @param action an action that neither blocks nor throws
		 */
		void run(Runnable action) {
			fill(this, action);
		}

		void skip() {
			run(() -> {
			});
		}

	}

}
