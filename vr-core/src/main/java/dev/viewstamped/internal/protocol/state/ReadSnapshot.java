package dev.viewstamped.internal.protocol.state;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the maps for reads and queries. Unlike a {@link Snapshot}, it can be
 * revoked, which frees its pages even while a sleeping thread has a cursor on it. Any
 * later access to an entry throws a {@link SnapshotTooOldException}. Thread-safe.
 */
public final class ReadSnapshot {

	/** The non-empty maps. No other snapshot has these tree objects. */
	private final Map<String, PageTree> maps;

	private final OldPages oldPages;

	private final long position;

	private int openCount;

	private @Nullable Runnable deregistration;

	ReadSnapshot(Map<String, PageTree> maps, OldPages oldPages) {
		this.maps = maps;
		this.oldPages = oldPages;
		this.position = oldPages.position();
	}

	/** Return the entries of a map, or an empty tree if there is no such map. */
	public PageTree map(String name) {
		return this.maps.getOrDefault(name, PageTree.EMPTY);
	}

	/** Return the names of the non-empty maps in alphabetical order. */
	public List<String> mapNames() {
		return this.maps.keySet().stream().sorted().toList();
	}

	/**
	 * Count the pages of this snapshot towards the bound, because a read may use it while
	 * the state changes.
	 * @return the action to run when the read has finished. If it is never run, the pages
	 * count until this snapshot is garbage
	 */
	public synchronized Runnable open() {
		if (this.openCount++ == 0) {
			this.deregistration = this.oldPages.register(this);
		}
		return this::close;
	}

	private synchronized void close() {
		if (--this.openCount == 0) {
			Objects.requireNonNull(this.deregistration).run();
		}
	}

	/** Return the {@linkplain OldPages#position() position} at which it was taken. */
	long position() {
		return this.position;
	}

	/** Return the root pages, of which a revoked snapshot has none. */
	List<Page> roots() {
		return this.maps.values().stream().map(PageTree::rootUnlessRevoked).filter(Objects::nonNull).toList();
	}

	long sizeBytes() {
		return this.maps.values().stream().mapToLong(PageTree::sizeBytes).sum();
	}

	void revoke() {
		this.maps.values().forEach(PageTree::revoke);
	}

}
