package dev.viewstamped.sample.config.file;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Nests flat properties into the maps and lists of a YAML or JSON file, such that Spring
 * Boot reads the same properties back.
 */
final class PropertyTree {

	/**
	 * Matches one step of a key, such as {@code routes}, {@code [0]} or {@code .id} in
	 * {@code routes[0].id}. Non-numeric content in brackets belongs to the preceding
	 * name.
	 */
	private static final Pattern STEP = Pattern
		.compile("\\G(?:(?:^|\\.)[^.\\[\\]]+(?:\\[(?!\\d+])[^\\[\\]]*])*|(?<!^)\\[[^\\[\\]]*])");

	private PropertyTree() {
	}

	static Map<String, Object> of(SortedMap<String, String> properties) {
		Map<String, Object> root = new LinkedHashMap<>();
		properties.forEach((key, value) -> put(root, steps(key), value));
		root.replaceAll((name, node) -> withLists(node));
		return root;
	}

	private static List<String> steps(String key) {
		List<String> steps = new ArrayList<>();
		Matcher step = STEP.matcher(key);
		int end = 0;
		while (step.find()) {
			steps.add(step.group());
			end = step.end();
		}
		return (end == key.length()) ? steps : List.of(key);
	}

	/**
	 * If a prefix of a key has its own value, the rest of the key is not nested any
	 * further. The properties are sorted, so the prefix is always added first.
	 */
	@SuppressWarnings("unchecked")
	private static void put(Map<String, Object> parent, List<String> steps, String value) {
		if (steps.size() > 1) {
			Object child = parent.computeIfAbsent(name(steps.get(0)), (name) -> new LinkedHashMap<>());
			if (child instanceof Map<?, ?> map) {
				put((Map<String, Object>) map, steps.subList(1, steps.size()), value);
				return;
			}
		}
		parent.put(name(String.join("", steps)), value);
	}

	private static String name(String step) {
		return step.startsWith(".") ? step.substring(1) : step;
	}

	private static Object withLists(Object node) {
		if (!(node instanceof Map<?, ?> map)) {
			return node;
		}
		List<Object> list = new ArrayList<>();
		Object element = map.get("[0]");
		while (element != null) {
			list.add(withLists(element));
			element = map.get("[" + list.size() + "]");
		}
		if (list.size() == map.size()) {
			return list;
		}
		Map<Object, Object> children = new LinkedHashMap<>();
		map.forEach((name, child) -> children.put(name, withLists(child)));
		return children;
	}

}
