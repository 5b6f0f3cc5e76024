package dev.viewstamped.internal.protocol.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * The primary's speculative state, against which it executes commands. It is the result
 * of the primary's whole log, including uncommitted entries. Everything else reads the
 * applied state, which contains only committed entries. This state is the applied state,
 * overlaid with the changes of the entries that are not applied yet.
 */
public final class SpeculativeState {

	private final StateMaps applied;

	private final @Nullable ChangeObserver observer;

	private final Deque<Appended> pending = new ArrayDeque<>();

	private final Map<String, OverlayTree> overlays = new HashMap<>();

	/**
	 * Whether the changes of the unapplied entries have been added to the overlays. The
	 * overlays are built on the first read, because a new primary may have a whole
	 * journal to apply before it executes a command.
	 */
	private boolean overlaid;

	/**
	 * Create the speculative state of a log that has no unapplied entries.
	 */
	public SpeculativeState(StateMaps applied) {
		this(applied, null);
	}

	/**
	 * Create the speculative state of a log that has no unapplied entries.
	 * @param applied the applied state
	 * @param observer an optional observer of each change to the applied state
	 */
	public SpeculativeState(StateMaps applied, @Nullable ChangeObserver observer) {
		this.applied = applied;
		this.observer = observer;
	}

	/**
	 * Return the entries of a map as the next command sees them.
	 * @return the entries, which are valid until an entry is appended or applied
	 */
	public Tree entries(String name) {
		overlayPending();
		OverlayTree overlay = this.overlays.get(name);
		return (overlay != null && overlay.hasChanges()) ? overlay : this.applied.entries(name);
	}

	public StateSize size() {
		overlayPending();
		long[] bytes = this.applied.sizeByArea();
		for (OverlayTree overlay : this.overlays.values()) {
			overlay.addSizeTo(bytes);
		}
		return new StateSize(bytes);
	}

	/**
	 * Return a snapshot of the speculative state as a lookup of maps by name. Later log
	 * entries do not affect it. It may be passed to another thread, but is not
	 * thread-safe.
	 */
	public View snapshot() {
		overlayPending();
		ReadSnapshot shared = this.applied.forReads();
		Map<String, Tree> changed = new HashMap<>();
		this.overlays.forEach((name, overlay) -> {
			if (overlay.hasChanges()) {
				changed.put(name, overlay.copy(shared.map(name)));
			}
		});
		return new View(shared, changed);
	}

	/**
	 * Add the changes of an entry that was appended to the log.
	 * @param opNumber the op-number of the entry
	 * @param payload the payload of the entry, an encoded {@link WriteSet}
	 */
	public void appended(long opNumber, byte[] payload) {
		List<Runnable> removals = new ArrayList<>(1);
		Appended entry = new Appended(opNumber, WriteSet.decode(payload), removals);
		if (this.overlaid) {
			addToOverlays(entry);
		}
		this.pending.addLast(entry);
	}

	private void overlayPending() {
		if (!this.overlaid) {
			this.overlaid = true;
			this.pending.forEach(this::addToOverlays);
		}
	}

	private void addToOverlays(Appended entry) {
		entry.writeSet.forEachChange(this::entries,
				(map, key, before, after) -> entry.removals.add(overlay(map).change(key, before, after)));
	}

	private OverlayTree overlay(String name) {
		OverlayTree overlay = this.overlays.get(name);
		if (overlay == null) {
			overlay = new OverlayTree(this.applied.map(name)::entries, this.applied.layout().areaOf(name));
			this.overlays.put(name, overlay);
		}
		return overlay;
	}

	/**
	 * Apply an entry to the applied state. If it is not the next appended entry, the log
	 * has been replaced, so all appended entries are discarded.
	 * @return the decoded payload
	 */
	public WriteSet apply(long opNumber, byte[] payload) {
		Appended next = this.pending.pollFirst();
		if (next != null && (next.opNumber != opNumber || !next.writeSet.isDecodedFrom(payload))) {
			forget();
			next = null;
		}
		WriteSet writeSet = (next != null) ? next.writeSet : WriteSet.decode(payload);
		writeSet.applyTo(this.applied, this.observer);
		if (next != null) {
			next.removals.forEach(Runnable::run);
		}
		return writeSet;
	}

	/**
	 * Discard all entries that were appended but not applied.
	 */
	public void forget() {
		this.pending.clear();
		this.overlays.clear();
		this.overlaid = false;
	}

	/**
	 * A snapshot of the speculative state.
	 *
	 * @param applied the applied state. Nothing is appended while a command runs, so it
	 * keeps few old pages. Open it if the command is abandoned
	 * @param changed the maps that unapplied entries change
	 */
	public record View(ReadSnapshot applied, Map<String, Tree> changed) implements Function<String, Tree> {

		@Override
		public Tree apply(String name) {
			return this.changed.getOrDefault(name, this.applied.map(name));
		}

	}

	private record Appended(long opNumber, WriteSet writeSet, List<Runnable> removals) {

	}

}
