package dev.viewstamped.internal.json;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

import dev.viewstamped.internal.json.check.RoundTripCheck;
import dev.viewstamped.internal.json.direct.DirectCodec;
import dev.viewstamped.internal.json.direct.JsonInput;
import dev.viewstamped.internal.json.direct.JsonOutput;
import dev.viewstamped.internal.json.direct.JsonStrings;
import dev.viewstamped.internal.json.form.Unboxed;
import dev.viewstamped.internal.json.mapper.NotDirectException;
import dev.viewstamped.internal.spi.codec.ByteWriter;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.util.Assert;

/**
 * JSON codec for the arguments of a method, which are passed as an {@code Object[]}. They
 * are written as an object with one property for each parameter, exactly as a record with
 * the same components would be. A missing argument is an error unless its parameter is
 * optional, so that a renamed parameter does not silently receive zero from callers that
 * still use the old name.
 */
public final class JsonArguments implements PayloadCodec {

	private static final int EXPECTED_BYTES = 256;

	/** The empty value of each optional type. */
	public static final Map<Class<?>, Object> EMPTY = Map.of(Optional.class, Optional.empty(), OptionalInt.class,
			OptionalInt.empty(), OptionalLong.class, OptionalLong.empty(), OptionalDouble.class,
			OptionalDouble.empty());

	private final JsonMapper mapper;

	private final List<Argument> arguments = new ArrayList<>();

	private final Map<String, Integer> indexes = new HashMap<>();

	/**
	 * Create a codec.
	 * @throws IllegalArgumentException if a name needs escaping or is used twice
	 */
	public JsonArguments(JsonMapper mapper, List<Parameter> parameters) {
		this.mapper = mapper;

		for (Parameter parameter : parameters) {
			int index = this.arguments.size();
			String name = parameter.name();
			Assert.isTrue(JsonStrings.unescapedBytes(name) != null,
					() -> "the parameter name '%s' contains a quote, a backslash or a control character"
						.formatted(name));
			addName(name, index);
			parameter.aliases().forEach((alias) -> addName(alias, index));
			JsonType type = JsonType.boxing(mapper, parameter.declaredType(mapper));
			this.arguments.add(new Argument(parameter, ('"' + name + "\":").getBytes(StandardCharsets.UTF_8), type,
					type.reader().without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)));
		}
	}

	private void addName(String name, int index) {
		Assert.isTrue(this.indexes.computeIfAbsent(name, (_) -> index) == index,
				() -> "two parameters have the name or alias '%s'".formatted(name));
	}

	public List<Parameter> parameters() {
		return this.arguments.stream().map(Argument::parameter).toList();
	}

	@Override
	public Class<?> rawClass() {
		return Object[].class;
	}

	@Override
	public String simpleName() {
		return "The argument list";
	}

	@Override
	public byte[] writeLossless(byte[] prefix, Object value, RoundTripCheck.Purpose purpose) {
		@Nullable Object[] values = (@Nullable Object[]) value;
		ByteWriter out = new ByteWriter(EXPECTED_BYTES);
		out.writeRaw(prefix);
		out.writeByte('{');
		for (int i = 0; i < values.length; i++) {
			if (i > 0) {
				out.writeByte(',');
			}
			Argument argument = this.arguments.get(i);
			argument.write(argument.parameter.box(values[i]), purpose, out);
		}
		out.writeByte('}');
		return out.toByteArray();
	}

	/**
	 * {@inheritDoc}
	 * @throws UnreadableJsonException if a required argument is missing
	 */
	@Override
	public Object read(byte[] bytes, int start) {
		try {
			return readDirect(new JsonInput(bytes, start, bytes.length));
		}
		catch (Exception | StackOverflowError _) {
			return readWithJackson(bytes, start, null);
		}
	}

	private @Nullable Object[] readDirect(JsonInput in) throws Exception {
		@Nullable Object[] values = new @Nullable Object[this.arguments.size()];
		in.open('{');
		for (int i = 0; i < values.length; i++) {
			Argument argument = this.arguments.get(i);
			DirectCodec codec = argument.type.direct();
			if (codec == null || !in.separate() || !in.take(argument.label)) {
				throw new NotDirectException();
			}
			values[i] = argument.parameter
				.unbox(argument.parameter.type().isPrimitive() ? codec.read(in) : codec.readNullable(in));
		}
		in.close('}');
		in.expectEnd();
		return values;
	}

	/**
	 * {@inheritDoc}
	 * @throws UnreadableJsonException if a required argument is missing
	 */
	@Override
	public Set<String> unknownProperties(byte[] bytes, int start) {
		Set<String> names = new HashSet<>();
		readWithJackson(bytes, start, names);
		return names;
	}

	private @Nullable Object[] readWithJackson(byte[] bytes, int start, @Nullable Set<String> unknown) {
		@Nullable Object[] values = new @Nullable Object[this.arguments.size()];
		boolean[] present = new boolean[values.length];
		try (JsonParser parser = this.mapper.createParser(bytes, start, bytes.length - start)) {
			if (parser.nextToken() != JsonToken.START_OBJECT) {
				throw new UnreadableJsonException("The arguments are not a JSON object");
			}
			for (String name = parser.nextName(); name != null; name = parser.nextName()) {
				parser.nextToken();
				Integer index = this.indexes.get(name);
				if (index != null) {
					String written = name;
					values[index] = this.arguments.get(index)
						.read(this.mapper, parser, unknown,
								() -> this.mapper.readTree(bytes, start, bytes.length - start).path(written));
					present[index] = true;
				}
				else {
					parser.skipChildren();
					if (unknown != null) {
						unknown.add(name);
					}
				}
			}
		}
		for (int i = 0; i < values.length; i++) {
			if (!present[i]) {
				values[i] = this.arguments.get(i).whenAbsent();
			}
		}
		return values;
	}

	/**
	 * A parameter of the method.
	 *
	 * @param name the name under which the argument is written
	 * @param aliases further names under which it is read
	 * @param type the compiled type
	 * @param nullable whether the parameter is declared to accept {@code null}
	 * @param unboxed the Kotlin value class that was compiled to that type, if any
	 */
	public record Parameter(String name, List<String> aliases, JavaType type, boolean nullable,
			@Nullable Unboxed unboxed) {

		public JavaType declaredType(JsonMapper mapper) {
			return (this.unboxed != null) ? mapper.constructType(this.unboxed.type()) : this.type;
		}

		/** Convert an argument to the declared type. */
		public @Nullable Object box(@Nullable Object argument) {
			return (this.unboxed != null) ? this.unboxed.box(argument) : argument;
		}

		@Nullable Object unbox(@Nullable Object value) {
			return (this.unboxed != null) ? this.unboxed.unbox(value) : value;
		}

	}

	private record Argument(Parameter parameter, byte[] label, JsonType type, ObjectReader reader) {

		private static final byte[] NO_PREFIX = {};

		void write(@Nullable Object value, RoundTripCheck.Purpose purpose, ByteWriter out) {
			out.writeRaw(this.label);
			try {
				out.writeRaw((value != null) ? this.type.writeLossless(NO_PREFIX, value, purpose) : JsonOutput.NULL);
			}
			catch (UnwritableJsonException ex) {
				throw new IllegalArgumentException("The argument '%s' cannot be written as JSON: %s"
					.formatted(this.parameter.name(), ex.getReason()), ex);
			}
		}

		@Nullable Object read(JsonMapper mapper, JsonParser parser, @Nullable Set<String> unknown, Supplier<JsonNode> json) {
			if (parser.hasToken(JsonToken.VALUE_NULL) && this.parameter.type().isPrimitive()) {
				throw new UnreadableJsonException(
						"The argument '%s' is null, but its parameter is primitive".formatted(this.parameter.name()));
			}
			try {
				return this.parameter.unbox((unknown != null)
						? JsonType.collectingUnknown(this.reader, unknown).readValue(parser)
						: new UnreadProperties(mapper, this.reader, false).read((it) -> it.readValue(parser), json));
			}
			catch (JacksonException ex) {
				throw ex.prependPath(Object[].class, this.parameter.name());
			}
		}

		@Nullable Object whenAbsent() {
			Object empty = EMPTY.get(this.type.rawClass());
			if (empty == null && !this.parameter.nullable()) {
				throw new UnreadableJsonException(
						("The argument '%s' is missing. If the parameter was renamed, keep its old "
								+ "name with @JsonAlias. If it is new, declare it as @Nullable or Optional")
							.formatted(this.parameter.name()));
			}
			return empty;
		}

	}

}
