package dev.viewstamped.format;

import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import dev.viewstamped.Command;
import dev.viewstamped.Query;
import dev.viewstamped.internal.group.ReplicaGroup;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerRegistry;

import org.springframework.core.ResolvableType;
import org.springframework.test.util.ReflectionTestUtils;

/**
 * Lists the types that the library stores in its maps and sends in its own calls, with
 * their fields and constants.
 */
final class LibraryTypes {

	private final Set<String> lines = new TreeSet<>();

	private final Set<String> visited = new TreeSet<>();

	private LibraryTypes() {
	}

	static List<String> of(ReplicaGroup group) {
		LibraryTypes types = new LibraryTypes();
		Map<?, ?> maps = (Map<?, ?>) Objects.requireNonNull(ReflectionTestUtils.getField(group.maps(), "declared"));
		maps.forEach((name, declared) -> types.addMap(name.toString(),
				(ResolvableType) Objects.requireNonNull(ReflectionTestUtils.getField(declared, "change"))));
		HandlerRegistry handlers = group.handlers();
		handlers.commandNames().forEach((name) -> types.addCall(Objects.requireNonNull(handlers.command(name))));
		handlers.queryNames().forEach((name) -> types.addCall(Objects.requireNonNull(handlers.query(name))));
		return List.copyOf(types.lines);
	}

	private void addMap(String name, ResolvableType change) {
		if (name.startsWith("vr.")) {
			this.lines.add("map %s: %s -> %s".formatted(name, add(change.getGeneric(0)), add(change.getGeneric(1))));
		}
	}

	private void addCall(Handler handler) {
		if (handler.isOwn()) {
			ResolvableType message = ResolvableType.forClass(handler.type().messageClass());
			ResolvableType result = message
				.as(Command.class.isAssignableFrom(message.toClass()) ? Command.class : Query.class)
				.getGeneric(0);
			this.lines.add("call %s: %s -> %s".formatted(handler.name(), add(message), add(result)));
		}
	}

	/** Add a type and those that it contains, and return its name. */
	private String add(ResolvableType type) {
		if (type.isArray()) {
			return add(type.getComponentType()) + "[]";
		}
		Class<?> raw = type.toClass();
		if (raw.getName().startsWith("dev.viewstamped.") && this.visited.add(raw.getName())) {
			this.lines
				.add("type %s: %s".formatted(raw.getSimpleName(), members(raw).collect(Collectors.joining(", "))));
		}
		return raw.getSimpleName() + (type.hasGenerics()
				? Stream.of(type.getGenerics()).map(this::add).collect(Collectors.joining(", ", "<", ">")) : "");
	}

	private Stream<String> members(Class<?> type) {
		if (type.isEnum()) {
			return Stream.of(type.getEnumConstants()).map((constant) -> ((Enum<?>) constant).name());
		}
		if (type.isSealed()) {
			return Stream.of(type.getPermittedSubclasses()).map(ResolvableType::forClass).map(this::add);
		}
		return Stream.of(type.getDeclaredFields())
			.filter((field) -> !Modifier.isStatic(field.getModifiers()))
			.map((field) -> add(ResolvableType.forField(field)) + " " + field.getName());
	}

}
