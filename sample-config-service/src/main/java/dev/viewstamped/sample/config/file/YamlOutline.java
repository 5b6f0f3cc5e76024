package dev.viewstamped.sample.config.file;

import java.io.StringReader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.events.CollectionEndEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Inspects a YAML file before Spring Boot's loader receives it. That loader is meant for
 * trusted files and reports only the resulting values, so this class applies the bounds
 * and records how each value is spelled.
 */
final class YamlOutline {

	private static final Set<Tag> TAGS = Set.of(Tag.MAP, Tag.SEQ, Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL,
			Tag.TIMESTAMP);

	private final @Nullable String file;

	private final Expansion expansion;

	private final Map<Position, String> spellings = new HashMap<>();

	private final Set<Warning> warnings = new LinkedHashSet<>();

	YamlOutline(@Nullable String file, String text, Expansion expansion) {
		this.file = file;
		this.expansion = expansion;
		LoaderOptions options = new LoaderOptions();
		options.setCodePointLimit(Integer.MAX_VALUE);
		// What the aliases expand to is bounded instead of their number
		options.setMaxAliasesForCollections(Integer.MAX_VALUE);
		Yaml yaml = new Yaml(options);
		requireBounded(yaml.parse(new StringReader(text)));
		for (Node document : yaml.composeAll(new StringReader(text))) {
			if (document instanceof MappingNode) {
				visit(document, "", 0, new HashSet<>());
			}
			else if (!document.getTag().equals(Tag.NULL)) {
				throw positionOf(document).invalid("a YAML document must be a map of keys and values");
			}
		}
	}

	/**
	 * Check the size of the file while it is a stream, before it is built in memory.
	 */
	private void requireBounded(Iterable<Event> events) {
		long nodes = 0;
		int depth = -1;
		for (Event event : events) {
			Position position = positionOf(this.file, event.getStartMark());
			if (event instanceof CollectionStartEvent) {
				this.expansion.requireDepth(++depth, position);
			}
			else if (event instanceof CollectionEndEvent) {
				depth--;
			}
			if (event instanceof NodeEvent) {
				// Up to half of the nodes are keys
				this.expansion.requireRoomFor(++nodes / 2, position);
			}
		}
	}

	private void visit(Node node, String key, int depth, Set<String> keys) {
		Position position = positionOf(node);
		this.expansion.add(key.length() + ((node instanceof ScalarNode scalar) ? scalar.getValue().length() : 0), depth,
				position);
		if (!TAGS.contains(node.getTag())) {
			throw position.invalid("the value has a tag that is not supported. Quote a value that starts with '!'");
		}
		if (node instanceof MappingNode map) {
			map.getValue().forEach((tuple) -> visit(tuple, key, depth + 1, keys));
		}
		else if (node instanceof SequenceNode list && !list.getValue().isEmpty()) {
			for (int i = 0; i < list.getValue().size(); i++) {
				visit(list.getValue().get(i), key + "[" + i + "]", depth + 1, keys);
			}
		}
		else if (keys.add(key)) {
			this.spellings.put(position, (node instanceof ScalarNode scalar) ? scalar.getValue() : "[]");
		}
		else {
			throw position.invalid(FileParser.DUPLICATE_KEY);
		}
	}

	private void visit(NodeTuple tuple, String parent, int depth, Set<String> keys) {
		if (!(tuple.getKeyNode() instanceof ScalarNode name) || name.getTag().equals(Tag.NULL)) {
			throw positionOf(tuple.getKeyNode())
				.invalid("a key must be a text. Quote the key, or a value that starts with '{'");
		}
		if (name.getTag().equals(Tag.MERGE)) {
			// The map may override the keys that it merges
			visit(tuple.getValueNode(), parent, depth, new HashSet<>());
			return;
		}
		String key = FileParser.join(parent, name.getValue());
		if (!name.getTag().equals(Tag.STR) && !name.getTag().equals(Tag.TIMESTAMP)) {
			this.warnings.add(new Warning(this.file, key,
					"YAML does not read the key '%s' in line %s as a text, so Spring Boot puts what it means in brackets, "
						.formatted(name.getValue(), positionOf(name).line())
							+ "such as [404] for 404 or [true] for on. Quote the key to keep it"));
		}
		visit(tuple.getValueNode(), key, depth, keys);
	}

	/**
	 * Return how the value at a position is spelled. Only an empty map has no position.
	 */
	String spellingAt(Position position) {
		return this.spellings.getOrDefault(position, "{}");
	}

	Set<Warning> warnings() {
		return this.warnings;
	}

	private Position positionOf(Node node) {
		return positionOf(this.file, node.getStartMark());
	}

	static Position positionOf(@Nullable String file, @Nullable Mark mark) {
		return (mark != null) ? new Position(file, mark.getLine() + 1, mark.getColumn() + 1) : Position.of(file);
	}

}
