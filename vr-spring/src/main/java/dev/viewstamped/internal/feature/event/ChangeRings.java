package dev.viewstamped.internal.feature.event;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Holds a {@link ChangeRing} for each group whose changes listeners receive. The local
 * group's ring may use {@code maxBytes}, and all other rings together may use the same
 * amount again. Thread-safe.
 */
final class ChangeRings {

	/** The capacity of a ring, which is a few seconds of changes in a busy group. */
	private static final int MAX_CHANGES = 1 << 16;

	private final Signal signal = new Signal();

	private final List<ChangeRing> all = new CopyOnWriteArrayList<>();

	private final ChangeRing own;

	private final long maxBytes;

	ChangeRings(int group, long maxBytes) {
		this.maxBytes = maxBytes;
		this.own = new ChangeRing(group, this.signal, MAX_CHANGES, maxBytes);
		this.all.add(this.own);
	}

	/**
	 * Return the ring of the local replica's group, or that of group 0 in a client.
	 */
	ChangeRing own() {
		return this.own;
	}

	/**
	 * Return the ring of a group, which is created on first use. It remains when the
	 * group retires, and serves the next group with that number.
	 */
	synchronized ChangeRing of(int group) {
		for (ChangeRing ring : this.all) {
			if (ring.group() == group) {
				return ring;
			}
		}
		long shareBytes = this.maxBytes / this.all.size();
		this.all.stream().skip(1).forEach((ring) -> ring.setMaxBytes(shareBytes));
		ChangeRing added = new ChangeRing(group, this.signal, MAX_CHANGES, shareBytes);
		this.all.add(added);
		return added;
	}

	List<ChangeRing> all() {
		return this.all;
	}

	Signal signal() {
		return this.signal;
	}

}
