package dev.viewstamped.internal.protocol.replica;

import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.protocol.replica.options.CheckpointOptions;
import dev.viewstamped.internal.protocol.replica.port.BackgroundExecutor;

/**
 * Checkpoint options and a background executor for tests that take no checkpoints.
 */
public final class Checkpointing {

	private Checkpointing() {
	}

	/**
	 * Return options under which a checkpoint is never due.
	 */
	public static CheckpointOptions never() {
		return new CheckpointOptions(Integer.MAX_VALUE, Long.MAX_VALUE, 0, Integer.MAX_VALUE, Long.MAX_VALUE,
				Long.MAX_VALUE, 1 << 16, Long.MAX_VALUE, Long.MAX_VALUE);
	}

	/**
	 * Return an executor that runs all work immediately on the calling thread.
	 */
	public static BackgroundExecutor directExecutor() {
		return new BackgroundExecutor() {
			@Override
			public <T> void run(Supplier<T> work, Consumer<T> done, Consumer<Throwable> failed) {
				done.accept(work.get());
			}
		};
	}

}
