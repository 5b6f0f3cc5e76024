package dev.viewstamped.internal.map;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.viewstamped.internal.map.key.EnumNames;
import dev.viewstamped.internal.map.key.KeyCodec;
import dev.viewstamped.internal.spi.StartupException;

/**
 * Validates the indexes and migrations that beans declare, and rejects any declaration
 * once the replica has started.
 */
final class Declarations {

	private static final Pattern NAME = Pattern.compile("[\\w.-]{1,100}");

	private final Set<String> declared = new HashSet<>();

	private volatile List<Migration<?, ?>> migrations = List.of();

	private volatile boolean sealed;

	private final ValueMappers mapper;

	Declarations(ValueMappers mapper) {
		this.mapper = mapper;
	}

	void seal() {
		if (!this.sealed) {
			this.sealed = true;
		}
	}

	void checkOpen(String subject) {
		if (this.sealed) {
			throw new IllegalStateException(("%s cannot be created because the replica has already started. "
					+ "Create maps and values during bean creation, for example in a constructor, so that they "
					+ "exist before the first command")
				.formatted(subject));
		}
	}

	/**
	 * Register the name of an index.
	 * @return the codec for the indexed values
	 */
	<I> KeyCodec<I> addIndex(String map, String name, Class<I> type) {
		String subject = add("index", map, name);
		try {
			KeyCodec<I> codec = new KeyCodec<>(type);
			EnumNames.checkAgreement(type, this.mapper.json(map));
			return codec;
		}
		catch (IllegalArgumentException ex) {
			throw new StartupException("%s cannot use %s as its 'type' argument".formatted(subject, type.getTypeName()),
					ex.getMessage() + ".", ex);
		}
	}

	synchronized void addMigration(Migration<?, ?> migration) {
		String subject = add("migration", migration.map().name(), migration.name());
		if (migration.level() < 1) {
			throw new StartupException("%s has the level %s".formatted(subject, migration.level()),
					"Raise vr.application.level in the release that adds the migration, and pass that level, which is at least 1.");
		}
		this.migrations = Stream.concat(this.migrations.stream(), Stream.<Migration<?, ?>>of(migration))
			.sorted(Comparator.comparingInt(Migration::level))
			.toList();
	}

	List<Migration<?, ?>> migrations() {
		return this.migrations;
	}

	private synchronized String add(String kind, String map, String name) {
		String subject = "The %s '%s' of '%s'".formatted(kind, name, map);
		checkOpen(subject);
		if (!NAME.matcher(name).matches()) {
			throw new StartupException(subject + " has an invalid name",
					"Use 1 to 100 letters, digits, dots, hyphens and underscores.");
		}
		if (!this.declared.add(subject)) {
			throw new StartupException(subject + " already exists", "Choose another name.");
		}
		return subject;
	}

}
