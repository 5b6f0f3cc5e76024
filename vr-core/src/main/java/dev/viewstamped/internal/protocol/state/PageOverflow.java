package dev.viewstamped.internal.protocol.state;

import java.util.List;
import java.util.function.Supplier;

/**
 * A place outside the heap for the {@link OldPages} that have no room in it. Its contents
 * are never needed after a restart.
 */
public interface PageOverflow {

	/** An overflow that accepts nothing. */
	PageOverflow NONE = (_, _) -> List.of();

	/**
	 * Store pages that are likely to become garbage together. Called on one thread at a
	 * time.
	 * @param forRead whether only reads need the pages. Those must leave room for others,
	 * whose holders cannot be ended
	 * @return a reader for each page, which any thread may call, or an empty list if the
	 * pages cannot be stored. The space is freed once all of these readers are garbage
	 */
	List<Supplier<byte[]>> store(List<byte[]> pages, boolean forRead);

	/** Return the space in use. May be called on any thread. */
	default long usedBytes() {
		return 0;
	}

	/**
	 * Return whether the latest pages were refused because of a fault that may end, such
	 * as a full disk. Called on the thread that stores pages.
	 */
	default boolean isFailing() {
		return false;
	}

	/**
	 * Have the garbage collector find the holders of old pages that have ended. While
	 * writes wait, nothing else would make it run.
	 */
	default void collectGarbage() {
	}

}
