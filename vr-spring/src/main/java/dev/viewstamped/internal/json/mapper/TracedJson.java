package dev.viewstamped.internal.json.mapper;

import java.util.IdentityHashMap;
import java.util.Objects;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A JSON tree in which each property name is a separate string. Objects of several
 * classes may have the same name, and Jackson does not tell in which of them it is
 * unknown. It reports the string that it was given, whose identity then tells.
 */
public final class TracedJson {

	private final IdentityHashMap<String, JsonNode> owners = new IdentityHashMap<>();

	private final JsonNode root;

	public TracedJson(JsonNode json) {
		this.root = copy(json);
	}

	public JsonNode root() {
		return this.root;
	}

	/**
	 * Return the object with a property that Jackson has reported while reading the tree.
	 */
	public JsonNode ownerOf(String name) {
		return Objects.requireNonNull(this.owners.get(name), "Jackson has copied a property name");
	}

	private JsonNode copy(JsonNode json) {
		if (json instanceof ArrayNode array) {
			ArrayNode copy = array.arrayNode(array.size());
			array.forEach((element) -> copy.add(copy(element)));
			return copy;
		}
		if (json instanceof ObjectNode object) {
			ObjectNode copy = object.objectNode();
			object.forEachEntry((name, value) -> {
				String own = new String(name.toCharArray());
				this.owners.put(own, copy);
				copy.set(own, copy(value));
			});
			return copy;
		}
		return json;
	}

}
