package dev.viewstamped.internal.json;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Collects the properties of readable entries that may have been renamed without an
 * alias, although the new property is optional or has a default. Not thread-safe.
 */
public final class RenamedProperties {

	/** Bounds the memory for objects whose property names are data. */
	private static final int MAX_PROPERTIES = 100;

	/** For each unread property, the declared ones that an entry lacked beside it. */
	private final Map<Unread, Set<String>> absent = new LinkedHashMap<>();

	/** Add a stored value that the codec can read. */
	public void add(ValueCodec<?> codec, byte[] stored) {
		if (!(codec instanceof JsonValueCodec<?> json) || codec.decodeExact(stored) != null) {
			return;
		}
		for (UnreadProperties.Rename rename : json.type().renamesIn(stored)) {
			Unread unread = new Unread(rename.type(), rename.stored());
			if (this.absent.size() < MAX_PROPERTIES || this.absent.containsKey(unread)) {
				this.absent.computeIfAbsent(unread, (_) -> new TreeSet<>()).add(rename.declared());
			}
		}
	}

	public Stream<String> warnings(String map) {
		return this.absent.entrySet()
			.stream()

			.map((found) -> ("Entries of '%s' have the property '%s', which %s does not read, and lack the declared %s. "
					+ "If the property was renamed, annotate it with @JsonAlias(\"%2$s\"), or it stays empty. "
					+ "If it was removed, silence this warning with @JsonIgnoreProperties(\"%2$s\") on the class, "
					+ "which discards the old value at the next write")
				.formatted(map, found.getKey().name(), found.getKey().type().getSimpleName(), found.getValue()));
	}

	private record Unread(Class<?> type, String name) {
	}

}
