package dev.viewstamped.internal.feature.event;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import dev.viewstamped.internal.feature.event.Publication.Event;
import dev.viewstamped.internal.handler.TypeNames;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/**
 * Maps between event classes and their names. The known classes are the parameter types
 * of listeners, including the permitted subclasses of sealed types. Other subtypes are
 * loaded by the class name that the primary recorded.
 */
final class EventTypes {

	private static final Log logger = NonBlockingLog.of(EventTypes.class);

	private final Map<String, Class<?>> byName = new ConcurrentHashMap<>();

	private final List<Class<?>> openTypes = new CopyOnWriteArrayList<>();

	/** Caches resolved classes. The application's event classes bound its size. */
	private final Map<Key, Optional<Class<?>>> resolved = new ConcurrentHashMap<>();

	private volatile @Nullable ClassLoader classLoader = ClassUtils.getDefaultClassLoader();

	/**
	 * Register the parameter type of a listener.
	 * @return the known concrete classes of that type
	 * @throws IllegalArgumentException if one of them has the same name as another class
	 */
	List<Class<?>> register(Class<?> type) {
		List<Class<?>> concrete = new ArrayList<>();
		if (type.getClassLoader() != null) {
			this.classLoader = type.getClassLoader();
		}
		if (type.isEnum() || !Modifier.isAbstract(type.getModifiers())) {
			String name = TypeNames.of(type);
			checkOwner(type, name, this.byName.putIfAbsent(name, type));
			concrete.add(type);
		}
		if (type.isSealed() && !type.isEnum()) {
			for (Class<?> permitted : type.getPermittedSubclasses()) {
				concrete.addAll(register(permitted));
			}
		}
		else if (!type.isEnum() && !Modifier.isFinal(type.getModifiers())) {
			this.openTypes.add(type);
		}
		return concrete;
	}

	/**
	 * Return the name under which an event is published.
	 * @throws IllegalArgumentException if the name belongs to another known class
	 */
	String nameOf(Class<?> type) {
		String name = TypeNames.of(type);
		Class<?> owner = this.byName.get(name);
		if (owner != null) {
			checkOwner(type, name, owner);
		}
		else if (TypeNames.explicit(type) == null) {
			withSimpleName(name).forEach((other) -> checkOwner(type, name, other));
		}
		return name;
	}

	private static void checkOwner(Class<?> type, String name, @Nullable Class<?> owner) {
		if (owner != null) {
			Assert.isTrue(owner == type,
					() -> "The event name '%s' of %s is already used by %s. Give the class a unique @ReplicatedName"
						.formatted(name, type.getName(), owner.getName()));
		}
	}

	private List<Class<?>> withSimpleName(String name) {
		return this.byName.values().stream().filter((type) -> type.getSimpleName().equals(name)).toList();
	}

	@Nullable Class<?> classOf(Event event) {
		return this.resolved
			.computeIfAbsent(new Key(event.type(), event.className()), (key) -> Optional.ofNullable(resolve(key)))
			.orElse(null);
	}

	private @Nullable Class<?> resolve(Key key) {
		Class<?> known = this.byName.get(key.name());
		String className = key.className();
		if (ClassUtils.isPresent(className, this.classLoader)) {
			Class<?> published = ClassUtils.resolveClassName(className, this.classLoader);
			return (known != null && key.name().equals(TypeNames.explicit(published))) ? known : published;
		}
		List<Class<?>> candidates = (known != null) ? List.of(known) : withSimpleName(key.name());
		if (candidates.size() == 1 && !isNestedElsewhere(className, candidates.getFirst())) {
			return candidates.getFirst();
		}
		if (!candidates.isEmpty() || !this.openTypes.isEmpty()) {
			logger.warn(("Events named '%s' (%s) do not match exactly one class in this release, so listeners of %s "
					+ "will not receive them")
				.formatted(key.name(), className, candidates.isEmpty() ? this.openTypes : candidates));
		}
		return null;
	}

	/**
	 * Return whether two event classes have the same simple name but are nested in
	 * differently named classes, such as {@code Order.Created} and {@code User.Created}.
	 * Those are different events, whereas a class that only changed its package is not.
	 */
	private static boolean isNestedElsewhere(String published, Class<?> candidate) {
		return published.contains("$") && candidate.isMemberClass() && TypeNames.explicit(candidate) == null
				&& published.endsWith("$" + candidate.getSimpleName())
				&& !enclosingName(published).equals(enclosingName(candidate.getName()));
	}

	private static String enclosingName(String className) {
		String[] parts = className.split("[.$]");
		return parts[parts.length - 2];
	}

	private record Key(String name, String className) {

	}

}
