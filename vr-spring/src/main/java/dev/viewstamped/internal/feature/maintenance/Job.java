package dev.viewstamped.internal.feature.maintenance;

import dev.viewstamped.internal.map.MapIndex;

/**
 * Background work on a map, which the primary performs in batches.
 *
 * @param kind the kind of work
 * @param map the name of the map
 * @param name the name of the index's tree or of the migration, or an empty string for
 * expiry
 */
public record Job(Kind kind, String map, String name) {

	@Override
	public String toString() {
		return switch (this.kind) {
			case EXPIRY -> "removal of expired entries from '%s'".formatted(this.map);
			case INDEX -> "build of the index '%s' of '%s'".formatted(MapIndex.nameOf(this.name), this.map);
			case MIGRATION -> "migration '%s' of '%s'".formatted(this.name, this.map);
		};
	}

	/**
	 * The kinds of jobs.
	 */
	public enum Kind {

		EXPIRY, INDEX, MIGRATION

	}

}
