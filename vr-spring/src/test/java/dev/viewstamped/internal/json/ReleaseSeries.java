package dev.viewstamped.internal.json;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A random series of releases of two stored classes, with their source code. The outer
 * class has a list of the inner one. Both use the same names, but neither uses a name
 * twice.
 */
final class ReleaseSeries {

	private static final int RELEASES = 5;

	final List<Release> releases = new ArrayList<>();

	private final Random random;

	private final List<Change> changes;

	private final int[] names = new int[2];

	private int properties;

	ReleaseSeries(long seed, List<Change> changes) {
		this.random = new Random(seed);
		this.changes = changes;
		this.releases.add(new Release("S%sR0".formatted(seed), first(0), first(1)));
		while (this.releases.size() < RELEASES) {
			// If there are several kinds of change, the last release may have been a
			// canary that was withdrawn
			boolean withdrawn = changes.size() > 1 && this.releases.size() > 1 && this.random.nextInt(4) == 0;
			Release base = this.releases.get(this.releases.size() - (withdrawn ? 2 : 1));
			this.releases.add(new Release("S%sR%s".formatted(seed, this.releases.size()), next(base.outer(), 0),
					next(base.inner(), 1)));
		}
	}

	private Shape first(int level) {
		return new Shape(this.random.nextBoolean(), Stream.generate(() -> create(level)).limit(4).toList(), List.of());
	}

	private Property create(int level) {
		return new Property(this.properties++, "p" + this.names[level]++, List.of(), pick(List.of(Kind.values())));
	}

	private Shape next(Shape shape, int level) {
		List<Property> declared = new ArrayList<>(shape.properties());
		List<Property> ignored = new ArrayList<>(shape.ignored());
		ignored.removeIf((_) -> this.random.nextInt(3) == 0);
		for (int i = this.random.nextInt(3); i > 0; i--) {
			Change change = pick(this.changes);
			if (change == Change.ADD) {
				declared.add(create(level));
			}
			else if (!declared.isEmpty()) {
				Property old = declared.remove(this.random.nextInt(declared.size()));
				boolean settled = this.random.nextBoolean();
				if (change == Change.RENAME) {
					declared.add(new Property(old.id(), "p" + this.names[level]++,
							settled ? Stream.concat(old.aliases().stream(), Stream.of(old.name())).toList() : List.of(),
							old.kind()));
				}
				else if (settled) {
					ignored.add(old);
				}
			}
		}
		return new Shape(shape.isRecord(), declared, ignored);
	}

	private <T> T pick(List<T> choices) {
		return choices.get(this.random.nextInt(choices.size()));
	}

	enum Change {

		ADD, REMOVE, RENAME

	}

	/** The type of a property, and its default in a class that is no record. */
	enum Kind {

		COUNT("long", "0", 0L, 0L, (n) -> (long) n),

		LIMIT("int", "100", 100, 0, (n) -> n),

		FLAG("boolean", "true", true, false, (n) -> n % 2 == 0),

		TEXT("String", "null", null, null, (n) -> (n % 2 == 0) ? null : "t" + n),

		TIME("@org.jspecify.annotations.Nullable Instant", "null", null, null,
				(n) -> (n % 2 == 0) ? null : Instant.ofEpochSecond(n)),

		PRICE("java.math.BigDecimal", "null", null, null, (n) -> BigDecimal.valueOf(n, 2)),

		DAY("DayOfWeek", "DayOfWeek.MONDAY", DayOfWeek.MONDAY, null, (n) -> DayOfWeek.of(1 + n % 7)),

		SEATS("List<String>", "new ArrayList<>()", List.of(), null, (n) -> new ArrayList<>(List.of("s" + n))),

		NOTE("Optional<String>", "Optional.empty()", Optional.empty(), Optional.empty(),
				(n) -> (n % 2 == 0) ? Optional.empty() : Optional.of("n" + n));

		final String type;

		final String initializer;

		final @Nullable Object initial;

		final @Nullable Object absent;

		final IntFunction<@Nullable Object> values;

		Kind(String type, String initializer, @Nullable Object initial, @Nullable Object absent,
				IntFunction<@Nullable Object> values) {
			this.type = type;
			this.initializer = initializer;
			this.initial = initial;
			this.absent = absent;
			this.values = values;
		}

	}

	/**
	 * A property as one release declares it.
	 *
	 * @param id what the application means by it, under any name
	 */
	record Property(int id, String name, List<String> aliases, Kind kind) {

		String source() {
			return "@JsonAlias(%s) %s %s".formatted(array(this.aliases, Function.identity()), this.kind.type,
					this.name);
		}

	}

	record Shape(boolean isRecord, List<Property> properties, List<Property> ignored) {

		@Nullable Object defaultOf(Property property) {
			return this.isRecord ? property.kind().absent : property.kind().initial;
		}

		String source(String name, String fixed) {
			String head = "@JsonIgnoreProperties(%s)".formatted(array(this.ignored, Property::name));
			if (this.isRecord) {
				return "%s record %s(%s%s) {}%n".formatted(head, name, fixed,
						this.properties.stream().map((it) -> ", " + it.source()).collect(Collectors.joining()));
			}
			return "%s class %s { %s; %s }%n".formatted(head, name, fixed,
					this.properties.stream()
						.map((it) -> "%s = %s;".formatted(it.source(), it.kind().initializer))
						.collect(Collectors.joining(" ")));
		}

	}

	record Release(String name, Shape outer, Shape inner) {

		String source() {
			return this.outer.source(this.name, "List<%sLine> lines".formatted(this.name))
					+ this.inner.source(this.name + "Line", "int number");
		}

	}

	private static <T> String array(List<T> elements, Function<T, String> name) {
		return elements.stream().map((it) -> '"' + name.apply(it) + '"').collect(Collectors.joining(", ", "{", "}"));
	}

}
