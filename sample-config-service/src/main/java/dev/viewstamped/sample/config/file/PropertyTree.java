package dev.viewstamped.sample.config.file;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

	private final Set<String> keys;

	private final boolean gather;

	private final Map<String, Object> root = new LinkedHashMap<>();

	/** The name that was last added to each map. */
	private final IdentityHashMap<Object, String> lastNames = new IdentityHashMap<>();

	private PropertyTree(Set<String> keys, boolean gather) {
		this.keys = keys;
		this.gather = gather;
	}

	/**
	 * Nest properties.
	 * @param gather whether a key joins the earlier ones with its prefix even if other
	 * keys are between them, which changes the order
	 */
	static Map<String, Object> of(Map<String, String> properties, boolean gather) {
		PropertyTree tree = new PropertyTree(properties.keySet(), gather);
		properties.forEach(tree::put);
		tree.root.replaceAll((name, node) -> withLists(node));
		return tree.root;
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
	 * further.
	 */
	@SuppressWarnings("unchecked")
	private void put(String key, String value) {
		Map<String, Object> parent = this.root;
		int start = 0;
		for (String step : steps(key)) {
			int end = start + step.length();
			String name = name(key, start, end);
			if (this.keys.contains(key.substring(0, end))
					|| (!this.gather && parent.containsKey(name) && !name.equals(this.lastNames.get(parent)))) {
				break;
			}
			this.lastNames.put(parent, name);
			parent = (Map<String, Object>) parent.computeIfAbsent(name, (absent) -> new LinkedHashMap<>());
			start = end;
		}
		String name = name(key, start, key.length());
		this.lastNames.put(parent, name);
		parent.put(name, value);
	}

	private static String name(String key, int start, int end) {
		return key.substring((start > 0 && key.charAt(start) == '.') ? start + 1 : start, end);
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
