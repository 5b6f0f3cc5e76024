package dev.viewstamped.internal.group;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import dev.viewstamped.internal.handler.execution.Transactions;
import dev.viewstamped.internal.protocol.state.Snapshot;
import dev.viewstamped.internal.protocol.state.StateArea;
import dev.viewstamped.internal.protocol.state.StateLayout;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;

/**
 * The {@link StateLayout} that follows from what features declare about their maps. All
 * other maps belong to the application.
 */
public final class FeatureLayout implements StateLayout {

	private static final Maps OTHERS = new Maps("", APPLICATION, true);

	private final List<Maps> declared;

	private final List<StateArea> areas;

	private final Counters counters;

	/**
	 * Create a layout.
	 * @param declared the declarations, of which the first that matches a map applies
	 * @param counters advances the features' counters for a new group
	 */
	public FeatureLayout(List<Maps> declared, Counters counters) {
		this.counters = counters;
		this.declared = declared;
		this.areas = Stream.concat(Stream.of(OTHERS), declared.stream())
			.map(Maps::area)
			.filter(Objects::nonNull)
			.distinct()
			.sorted(Comparator.comparingInt(StateArea::index))
			.toList();
	}

	@Override
	public List<StateArea> areas() {
		return this.areas;
	}

	@Override
	public @Nullable StateArea areaOf(String map) {
		return declarationOf(map).area();
	}

	@Override
	public boolean survivesRestore(String map) {
		return declarationOf(map).restored();
	}

	@Override
	public Snapshot advanceCounters(Snapshot maps, long timestampNanos, long skipped) {
		return this.counters.advanceCounters(maps, timestampNanos, skipped);
	}

	@Override
	public long countersAheadNanos(Snapshot maps, long nowNanos) {
		return this.counters.aheadNanos(maps, nowNanos);
	}

	@Override
	public boolean grantsAccess(String map) {
		return declarationOf(map).grantsAccess();
	}

	@Override
	public boolean isSelfContained(Snapshot maps) {
		return maps.map(Transactions.DIRECTORY).size() == 0;
	}

	private Maps declarationOf(String map) {
		if (map.startsWith(LibraryNames.PREFIX)) {
			for (Maps maps : this.declared) {
				if (map.startsWith(maps.prefix())) {
					return maps;
				}
			}
		}
		return OTHERS;
	}

	/**
	 * Declares how a feature's maps with a common name prefix are treated.
	 *
	 * @param prefix the prefix of the map names
	 * @param area the quota area that the maps count towards, or {@code null} for none
	 * @param restored whether a group that is restored from a backup has their entries
	 * @param grantsAccess whether the maps hold login state such as HTTP sessions, so
	 * that restoring an old copy could undo a logout
	 */
	public record Maps(String prefix, @Nullable StateArea area, boolean restored, boolean grantsAccess) {

		public Maps(String prefix, @Nullable StateArea area, boolean restored) {
			this(prefix, area, restored, false);
		}

	}

	/**
	 * Keeps a feature's counters, such as fencing tokens, increasing after a restore or a
	 * forced recovery. See {@link StateLayout#advanceCounters}.
	 */
	public interface Counters {

		Snapshot advanceCounters(Snapshot maps, long timestampNanos, long skipped);

		long aheadNanos(Snapshot maps, long nowNanos);

	}

}
