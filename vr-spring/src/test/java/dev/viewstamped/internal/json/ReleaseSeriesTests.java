package dev.viewstamped.internal.json;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import javax.tools.ToolProvider;

import dev.viewstamped.internal.json.ReleaseSeries.Change;
import dev.viewstamped.internal.json.ReleaseSeries.Property;
import dev.viewstamped.internal.json.ReleaseSeries.Release;
import dev.viewstamped.internal.json.ReleaseSeries.Shape;
import dev.viewstamped.internal.json.mapper.ExactJson;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Takes an entry through random series of releases, in any order, so with rollbacks and
 * withdrawn canaries. A read must give what the application has stored, or fail.
 * {@code -Dseries} sets their number.
 */
@Tag("thorough")
class ReleaseSeriesTests {

	private static final int SEEDS = Integer.getInteger("series", 25);

	private static final int ENTRIES = 8;

	private static final int STEPS = 8;

	private static final int LINES = 2;

	private static final List<JsonMapper> MAPPERS = List.of(ExactJson.mapper(), ExactJson.mapper(List.of()));

	@TempDir
	Path directory;

	private final List<String> failures = new ArrayList<>();

	private int readsOfOtherReleases;

	@Test
	void readGivesWhatWasStoredOrFails() throws Exception {
		run(List.of(Change.values()));
		assertThat(this.failures).isNotEmpty().allMatch((failure) -> failure.contains("@JsonAlias"));
	}

	@ParameterizedTest
	@EnumSource(names = { "ADD", "REMOVE" })
	void seriesWithOneKindOfChangeNeverFails(Change change) throws Exception {
		run(List.of(change));
		assertThat(this.failures.stream().findFirst()).isEmpty();
	}

	private void run(List<Change> changes) throws Exception {
		List<ReleaseSeries> all = LongStream.range(0, SEEDS).mapToObj((it) -> new ReleaseSeries(it, changes)).toList();
		try (URLClassLoader classes = compile(all)) {
			for (int seed = 0; seed < SEEDS; seed++) {
				List<Deployment> deployments = new ArrayList<>();
				for (Release release : all.get(seed).releases) {
					Class<?> outer = classes.loadClass(release.name());
					deployments.add(new Deployment(release, outer, classes.loadClass(release.name() + "Line"),
							ValueCodec.of(outer, MAPPERS.get(seed % MAPPERS.size()))));
				}
				Random random = new Random(seed);
				for (int i = 0; i < ENTRIES; i++) {
					new Entry(deployments, random).live();
				}
			}
		}
		assertThat(this.readsOfOtherReleases).isGreaterThan(SEEDS * ENTRIES);
	}

	private URLClassLoader compile(List<ReleaseSeries> all) throws IOException {
		Path source = Files.writeString(this.directory.resolve("Releases.java"),
				all.stream()
					.flatMap((series) -> series.releases.stream())
					.map(Release::source)
					.collect(Collectors.joining("",
							"import java.time.*; import java.util.*; import com.fasterxml.jackson.annotation.*;\n",
							"")));
		assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
			.isZero();
		return new URLClassLoader(new URL[] { this.directory.toUri().toURL() }, getClass().getClassLoader());
	}

	private record Deployment(Release release, Class<?> outer, Class<?> inner, ValueCodec<Object> codec) {

		/** Return the shape of the outer object, which is number 0, or of a line. */
		Shape shape(int object) {
			return (object == 0) ? this.release.outer() : this.release.inner();
		}

	}

	/** One entry, and the oracle for it. */
	private final class Entry {

		private final List<Deployment> deployments;

		private final Random random;

		/**
		 * For each object, the values that the application has stored, by property ID.
		 */
		private final List<Map<Integer, @Nullable Object>> stored = new ArrayList<>();

		/**
		 * The values that the application has given up, by object and property ID. They
		 * may survive under another name.
		 */
		private final Map<List<Integer>, List<@Nullable Object>> discarded = new HashMap<>();

		private final StringBuilder history = new StringBuilder();

		private byte[] bytes = {};

		Entry(List<Deployment> deployments, Random random) {
			this.deployments = deployments;
			this.random = random;
		}

		void live() {
			Deployment writer = deploy();
			for (int object = 0; object <= LINES; object++) {
				Map<Integer, @Nullable Object> values = new HashMap<>();
				writer.shape(object).properties().forEach((it) -> values.put(it.id(), valueOf(it)));
				this.stored.add(values);
			}
			write(writer, writer.codec().encode(build(writer)));
			for (int step = 0; step < STEPS; step++) {
				Deployment deployed = deploy();
				if (read(deployed)) {
					ReleaseSeriesTests.this.readsOfOtherReleases += deployed.equals(writer) ? 0 : 1;
					update(deployed);
					writer = deployed;
				}
				else {
					assertThat(deployed).as("The writer reads its entry: %s", this.history).isNotEqualTo(writer);
				}
			}
		}

		private Deployment deploy() {
			Deployment next = this.deployments.get(this.random.nextInt(this.deployments.size()));
			this.history.append('\n').append(next.release().source());
			return next;
		}

		private boolean read(Deployment reader) {
			Object value;
			try {
				value = reader.codec().decode(this.bytes);
			}
			catch (IllegalArgumentException ex) {
				ReleaseSeriesTests.this.failures.add(this.history + ex.getMessage());
				return false;
			}
			for (int object = 0; object <= LINES; object++) {
				DirectFieldAccessor fields = new DirectFieldAccessor(value);
				for (Property property : reader.shape(object).properties()) {
					String path = (object == 0) ? property.name()
							: "lines[%s].%s".formatted(object - 1, property.name());
					Object actual = fields.getPropertyValue(path);
					List<@Nullable Object> givenUp = this.discarded.get(List.of(object, property.id()));
					if (givenUp != null && (givenUp.contains(actual)
							|| Objects.equals(actual, reader.shape(object).defaultOf(property)))) {
						this.stored.get(object).put(property.id(), actual);
					}
					assertThat(actual).as("%s after %s", path, this.history)
						.isEqualTo(expected(reader, object, property));
				}
			}
			return true;
		}

		private @Nullable Object expected(Deployment reader, int object, Property property) {
			return this.stored.get(object).getOrDefault(property.id(), reader.shape(object).defaultOf(property));
		}

		/** Change one property, in any of the ways in which a map does that. */
		private void update(Deployment writer) {
			int object = this.random.nextInt(LINES + 1);
			List<Property> properties = writer.shape(object).properties();
			if (properties.isEmpty()) {
				return;
			}
			Property property = properties.get(this.random.nextInt(properties.size()));
			Object next = valueOf(property);
			if (Objects.equals(next, expected(writer, object, property))) {
				return;
			}
			this.stored.get(object).put(property.id(), next);
			this.discarded.remove(List.of(object, property.id()));
			ValueCodec<Object> codec = writer.codec();
			Object value = build(writer);
			write(writer, switch (this.random.nextInt(3)) {
				case 0 -> codec.rewrite(this.bytes, value, null);
				case 1 -> codec.replace(this.bytes, value);
				default -> (codec.decodeExact(this.bytes) != null) ? codec.updateExact(this.bytes, value, false)
						: codec.update(this.bytes, value);
			});
		}

		/** A write gives up the properties that its class lists as ignored. */
		private void write(Deployment writer, byte[] written) {
			for (int object = 0; object <= LINES; object++) {
				for (Property property : writer.shape(object).ignored()) {
					if (this.stored.get(object).containsKey(property.id())) {
						this.discarded.computeIfAbsent(List.of(object, property.id()), (_) -> new ArrayList<>())
							.add(this.stored.get(object).remove(property.id()));
					}
				}
			}
			this.bytes = written;
			this.history.append(new String(written, StandardCharsets.UTF_8));
		}

		private @Nullable Object valueOf(Property property) {
			return property.kind().values.apply(this.random.nextInt(1000));
		}

		private Object build(Deployment writer) {
			List<Object> lines = IntStream.rangeClosed(1, LINES)
				.mapToObj((line) -> build(writer, writer.inner(), line, line))
				.collect(Collectors.toCollection(ArrayList::new));
			return build(writer, writer.outer(), 0, lines);
		}

		private Object build(Deployment writer, Class<?> type, int object, Object fixed) {
			List<Property> properties = writer.shape(object).properties();
			if (type.isRecord()) {
				List<@Nullable Object> arguments = new ArrayList<>(List.of(fixed));
				properties.forEach((it) -> arguments.add(expected(writer, object, it)));
				return BeanUtils.instantiateClass(type.getDeclaredConstructors()[0], arguments.toArray());
			}
			Object bean = BeanUtils.instantiateClass(type);
			DirectFieldAccessor fields = new DirectFieldAccessor(bean);
			fields.setPropertyValue((object == 0) ? "lines" : "number", fixed);
			properties.forEach((it) -> fields.setPropertyValue(it.name(), expected(writer, object, it)));
			return bean;
		}

	}

}
