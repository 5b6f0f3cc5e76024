package dev.viewstamped.internal.protocol.replica;

import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;
import dev.viewstamped.internal.protocol.replica.port.CheckpointOptions;

/**
 * Checkpoint settings and a background for tests in which no checkpoint is taken.
 */
public final class Checkpointing {

	private Checkpointing() {
	}

	/**
	 * Settings with which no checkpoint is ever due.
	 * @return the settings
	 */
	public static CheckpointOptions never() {
		return new CheckpointOptions(Integer.MAX_VALUE, Long.MAX_VALUE, 0, Integer.MAX_VALUE, Long.MAX_VALUE,
				Long.MAX_VALUE, 1 << 16);
	}

	/**
	 * A background that does all work at once.
	 * @return the background
	 */
	public static BackgroundExecutor atOnce() {
		return new BackgroundExecutor() {
			@Override
			public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
				done.accept(work.get());
			}
		};
	}

}
