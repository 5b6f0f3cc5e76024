package dev.viewstamped.internal.spi;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * A feature that is built on a replica group, such as locks or timers. An extension
 * declares its maps and subscribes to changes in its constructor, which runs before the
 * group starts. The group then calls the methods below.
 */
public interface GroupExtension {

	/**
	 * Return the objects whose annotated methods handle this extension's calls.
	 */
	default List<Object> handlers() {
		return List.of();
	}

	/**
	 * Search the application's beans for methods that this extension calls. Called once,
	 * before the group starts.
	 */
	default void register(List<CandidateBean> beans) {
	}

	/**
	 * Return the stage with which this extension starts and stops.
	 */
	default Stage stage() {
		return Stage.SERVICE;
	}

	/**
	 * Start the extension. The group accepts calls by now, but may not have a quorum yet.
	 * An extension of {@link Stage#APPLICATION} may be started again after it was
	 * stopped.
	 */
	default void start() {
	}

	/**
	 * Stop the extension, while the group still accepts calls. The method may block for a
	 * bounded time to let work finish. It is also called if the stage failed to start.
	 */
	default void stop() {
	}

	/**
	 * Suspend or resume the background work, as a test framework does for a context that
	 * it has cached.
	 */
	default void setPaused(boolean paused) {
	}

	/**
	 * Abandon all work without waiting, because the group was killed. A call to
	 * {@link #stop()} follows.
	 */
	default void kill() {
	}

	/**
	 * Return whether a group may continue by itself although it may have lost this
	 * extension's latest commands. Called on the event loop, where it may read its maps.
	 */
	default boolean isExpendable() {
		return true;
	}

	/**
	 * Return the problems that this extension can report, by their kind. A kind such as
	 * {@code backup} becomes the health detail {@code backupWarning}, and a tag of the
	 * meter {@code vr.warning}. Called once.
	 * @return suppliers of a text that ends with its remedy, or of {@code null} while all
	 * is well. They are called on any thread, and must not block
	 */
	default Map<String, Supplier<@Nullable String>> warnings() {
		return Map.of();
	}

	/**
	 * Creates an extension while its group is built. An integration declares one as a
	 * bean.
	 */
	@FunctionalInterface
	interface Factory {

		/**
		 * Create the extension.
		 * @return the extension, or {@code null} if this process has no use for it
		 */
		@Nullable GroupExtension create(GroupContext group);

	}

}
