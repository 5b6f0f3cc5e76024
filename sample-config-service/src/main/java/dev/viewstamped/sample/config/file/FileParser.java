package dev.viewstamped.sample.config.file;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import dev.viewstamped.sample.config.store.InvalidNameException;
import dev.viewstamped.sample.config.store.Names;
import dev.viewstamped.sample.config.web.ApiException;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.constructor.DuplicateKeyException;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.ReaderException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.env.PropertiesPropertySourceLoader;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.TextResourceOrigin;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.core.io.Resource;
import org.springframework.util.StringUtils;

/**
 * Flattens the files of one import into keys and values, with Spring Boot's own loaders
 * where it has one. The exceptions of the parsers are neither quoted nor kept as a cause,
 * because their messages contain parts of the file.
 */
final class FileParser {

	static final String DUPLICATE_KEY = "the key is defined twice. Remove one of the definitions";

	private static final Pattern DOCUMENT_SEPARATOR = Pattern.compile("(?m)^[#!]---[ \\t\\f]*$");

	private static final Pattern MALFORMED_ESCAPE = Pattern
		.compile("(?m)^[ \\t\\f]*+[#!].*|\\\\[^u]|(\\\\u(?!\\p{XDigit}{4}))");

	/** Apollo names such a file like its namespace, and it is a valid properties file. */
	private static final Pattern APOLLO_ITEMS = Pattern.compile("\\s*+\\[\\s*+\\{\\s*+\"");

	private static final String BYTE_ORDER_MARK = "\uFEFF";

	private final Expansion expansion;

	private final @Nullable Charset charset;

	private final Consumer<Warning> warnings;

	/**
	 * Create a parser.
	 * @param charset the charset of properties files, if the user has named one
	 */
	FileParser(Expansion expansion, @Nullable Charset charset, Consumer<Warning> warnings) {
		this.expansion = expansion;
		this.charset = charset;
		this.warnings = warnings;
	}

	/**
	 * Return the documents of a file.
	 * @param file the path in the archive, or {@code null} for a single file
	 * @throws ApiException if the file is not valid
	 */
	List<Map<String, Property>> parse(@Nullable String file, PropertyFormat format, byte[] content) {
		String text = decode(file, content, charsetOfMark(content).orElseGet(() -> (format == PropertyFormat.PROPERTIES)
				? charsetOfProperties(file, content) : StandardCharsets.UTF_8));
		if (format == PropertyFormat.YAML) {
			this.expansion.requireShortLines(text, SourceName.ofComment(content).isPresent(), Position.of(file));
		}
		if (APOLLO_ITEMS.matcher(text).lookingAt()) {
			throw Position.of(file)
				.invalid("this is a JSON list of items, as Apollo exports a namespace. "
						+ "Convert it to a JSON object of keys and values, and import that with format=json");
		}
		List<Map<String, Property>> documents = switch (format) {
			case PROPERTIES -> parseProperties(file, text);
			case YAML -> parseYaml(file, text);
			case JSON -> List.of(parseJson(file, text));
		};
		documents.forEach((document) -> document.forEach(FileParser::requireValid));
		return documents;
	}

	private static void requireValid(String key, Property property) {
		try {
			Names.requireKey(key);
		}
		catch (InvalidNameException ex) {
			throw property.position().invalid("a key must have 1 to 250 valid Unicode characters");
		}
		if (!StandardCharsets.UTF_8.newEncoder().canEncode(property.value())) {
			throw property.position().invalid("the value has half of a surrogate pair");
		}
	}

	/**
	 * Return the charset that the byte order mark of a file names, if it has one.
	 */
	static Optional<Charset> charsetOfMark(byte[] content) {
		return Stream.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16BE, StandardCharsets.UTF_16LE)
			.filter((charset) -> new String(content, 0, Math.min(content.length, 4), charset)
				.startsWith(BYTE_ORDER_MARK))
			.findFirst();
	}

	private Charset charsetOfProperties(@Nullable String file, byte[] content) {
		if (this.charset != null) {
			return this.charset;
		}
		String utf8 = new String(content, StandardCharsets.UTF_8);
		if (utf8.length() != content.length && utf8.indexOf('\uFFFD') == -1) {
			this.warnings.accept(new Warning(file, null, "The file looks like UTF-8, but is read as ISO-8859-1, as "
					+ "Spring Boot and the Config Server read it. Add charset=UTF-8 to read it as UTF-8"));
		}
		return StandardCharsets.ISO_8859_1;
	}

	private static String decode(@Nullable String file, byte[] content, Charset charset) {
		ByteBuffer bytes = ByteBuffer.wrap(content);
		String text;
		try {
			text = charset.newDecoder().decode(bytes).toString();
		}
		catch (CharacterCodingException ex) {
			throw positionAfter(file, new String(content, 0, bytes.position(), charset))
				.invalid("the text is not valid " + charset.name());
		}
		if (text.indexOf(0) != -1) {
			throw positionAfter(file, text.substring(0, text.indexOf(0)))
				.invalid("this is not a text in " + charset.name());
		}
		return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
	}

	private static Position positionAfter(@Nullable String file, String text) {
		return new Position(file, StringUtils.countOccurrencesOf(text, "\n") + 1,
				text.length() - text.lastIndexOf('\n'));
	}

	private List<Map<String, Property>> parseProperties(@Nullable String file, String text) {
		// A line has one value, unless it is a list such as "hosts[]=a,b"
		this.expansion.requireRoomFor(text.lines().filter((line) -> !line.isBlank()).count()
				+ (text.contains("[]") ? StringUtils.countOccurrencesOf(text, ",") : 0), Position.of(file));
		try {
			List<Map<String, Property>> documents = documents(file,
					new PropertiesPropertySourceLoader().load("import", resource(text), StandardCharsets.UTF_8),
					(value, position) -> value);
			documents.forEach((document) -> document.forEach((key, property) -> this.expansion
				.add(key.length() + property.value().length(), 0, property.position())));
			requireUniqueKeys(file, text, documents);
			return documents;
		}
		catch (IOException | IllegalStateException | IllegalArgumentException ex) {
			throw MALFORMED_ESCAPE.matcher(text)
				.results()
				.filter((match) -> match.group(1) != null)
				.findFirst()
				.map((match) -> positionAfter(file, text.substring(0, match.start())))
				.orElse(Position.of(file))
				.invalid("'\\u' must be followed by four hexadecimal digits. Write a backslash as '\\\\'");
		}
	}

	/**
	 * Spring Boot's loader keeps the last definition of a key and does not report the
	 * others.
	 */
	@SuppressWarnings("serial")
	private static void requireUniqueKeys(@Nullable String file, String text, List<Map<String, Property>> documents)
			throws IOException {
		int linesBefore = 0;
		for (String part : DOCUMENT_SEPARATOR.split(text)) {
			int start = linesBefore;
			new Properties() {

				@Override
				public synchronized @Nullable Object put(Object key, Object value) {
					if (super.put(key, value) != null) {
						throw documents.stream()
							.flatMap((document) -> Stream.ofNullable(document.get(key)))
							.map(Property::position)
							.filter((position) -> position.line() > start)
							.findFirst()
							.orElse(Position.of(file))
							.invalid(DUPLICATE_KEY);
					}
					return null;
				}

			}.load(new StringReader(part));
			linesBefore += StringUtils.countOccurrencesOf(part, "\n");
		}
	}

	private List<Map<String, Property>> parseYaml(@Nullable String file, String text) {
		try {
			YamlOutline outline = new YamlOutline(file, text, this.expansion);
			outline.warnings().forEach(this.warnings);
			return documents(file, new YamlPropertySourceLoader().load("import", resource(text)),
					(value, position) -> outline.spellingAt(position));
		}
		catch (DuplicateKeyException ex) {
			throw YamlOutline.positionOf(file, ex.getProblemMark()).invalid(DUPLICATE_KEY);
		}
		catch (MarkedYAMLException ex) {
			throw YamlOutline.positionOf(file, ex.getProblemMark())
				.invalid("this is not valid YAML. Check the indentation, which must not have tabs, and the quotes and "
						+ "brackets. Quote a value that contains ': ' or starts with one of { [ * & ! % @");
		}
		catch (ReaderException ex) {
			throw positionAfter(file, text.substring(0, Math.max(0, text.indexOf(ex.getCodePoint()))))
				.invalid("YAML does not allow this control character");
		}
		catch (IOException | YAMLException | IllegalArgumentException | IllegalStateException | ClassCastException ex) {
			throw Position.of(file)
				.invalid("a value does not fit its YAML type. Quote values that only look like numbers");
		}
	}

	private static Resource resource(String text) {
		return new ByteArrayResource(text.getBytes(StandardCharsets.UTF_8));
	}

	private static List<Map<String, Property>> documents(@Nullable String file, List<PropertySource<?>> sources,
			BiFunction<String, Position, String> spelling) {
		List<Map<String, Property>> documents = new ArrayList<>();
		for (PropertySource<?> source : sources) {
			Map<String, Property> document = new LinkedHashMap<>();
			for (String key : ((EnumerablePropertySource<?>) source).getPropertyNames()) {
				Position position = Position.of(file);
				if (OriginLookup.getOrigin(source, key) instanceof TextResourceOrigin origin
						&& origin.getLocation() != null) {
					position = new Position(file, origin.getLocation().getLine() + 1,
							origin.getLocation().getColumn() + 1);
				}
				String value = Objects.toString(source.getProperty(key), "");
				document.put(key, new Property(value, spelling.apply(value, position), position));
			}
			documents.add(document);
		}
		return documents;
	}

	/**
	 * Spring Boot has no loader for JSON files. The keys are those of the same structure
	 * in YAML, and numbers keep their spelling.
	 */
	private Map<String, Property> parseJson(@Nullable String file, String text) {
		Map<String, Property> document = new LinkedHashMap<>();
		try (JsonParser parser = JsonMapper.shared().createParser(text)) {
			if (parser.nextToken() != JsonToken.START_OBJECT) {
				throw positionOf(file, parser.currentTokenLocation())
					.invalid("a JSON file must be an object of keys and values");
			}
			flatten(file, parser, "", 0, document);
			if (parser.nextToken() != null) {
				throw positionOf(file, parser.currentTokenLocation()).invalid("a JSON file must be a single object");
			}
			return document;
		}
		catch (JacksonException ex) {
			throw positionOf(file, ex.getLocation()).invalid("this is not valid JSON");
		}
	}

	private void flatten(@Nullable String file, JsonParser parser, String key, int depth,
			Map<String, Property> document) {
		Position position = positionOf(file, parser.currentTokenLocation());
		JsonToken token = parser.currentToken();
		String written = token.isScalarValue() ? parser.getString() : (token == JsonToken.START_ARRAY) ? "[]" : "{}";
		this.expansion.add(key.length() + written.length(), depth, position);
		Set<String> children = new HashSet<>();
		while (token.isStructStart() && !parser.nextValue().isStructEnd()) {
			String name = (token == JsonToken.START_ARRAY) ? "[" + children.size() + "]" : parser.currentName();
			if (!children.add(name)) {
				throw positionOf(file, parser.currentTokenLocation()).invalid(DUPLICATE_KEY);
			}
			flatten(file, parser, join(key, name), depth + 1, document);
		}
		String value = (token.isScalarValue() && token != JsonToken.VALUE_NULL) ? written : "";
		if (children.isEmpty() && depth > 0 && document.put(key, new Property(value, written, position)) != null) {
			throw position.invalid(DUPLICATE_KEY);
		}
	}

	private static Position positionOf(@Nullable String file, @Nullable TokenStreamLocation location) {
		return (location != null) ? new Position(file, location.getLineNr(), Math.max(1, location.getColumnNr()))
				: Position.of(file);
	}

	static String join(String parent, String name) {
		return (parent.isEmpty() || name.startsWith("[")) ? parent + name : parent + "." + name;
	}

}
