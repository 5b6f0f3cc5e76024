package dev.viewstamped.internal.handler;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.support.LibraryNames;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

/**
 * Lookup table of command or query handlers, by wire name and by message class.
 */
final class HandlerTable {

	static final HandlerTable EMPTY = new HandlerTable(HandlerKind.COMMAND, List.of());

	private static final Log logger = NonBlockingLog.of(HandlerTable.class);

	private final HandlerKind kind;

	private final Map<String, Handler> byName = new HashMap<>();

	private final Map<Class<?>, Handler> byType = new HashMap<>();

	private final Set<String> names;

	private final List<Handler> handlers;

	HandlerTable(HandlerKind kind, List<Handler> handlers) {
		this.kind = kind;
		this.handlers = handlers;
		handlers.forEach(this::add);
		this.names = Collections.unmodifiableSet(new TreeSet<>(this.byName.keySet()));
		addSimpleNames(handlers.stream().filter((handler) -> !handler.type().isArguments()).toList());
	}

	private void add(Handler handler) {
		Class<?> type = handler.type().messageClass();
		Handler other = handler.type().isArguments() ? null : this.byType.putIfAbsent(type, handler);
		if (other != null) {
			throw handler.invalid("%s already handles the %s %s".formatted(other, this.kind, type.getName()),
					"Remove one of the two handlers");
		}
		other = this.byName.putIfAbsent(handler.name(), handler);
		if (other != null) {
			throw handler.invalid("%s already handles a %s named '%s'".formatted(other, this.kind, handler.name()),
					"Change the name in the annotation of one of the two handlers");
		}
	}

	private void addSimpleNames(List<Handler> handlers) {
		Map<String, @Nullable Handler> simpleNames = new TreeMap<>();
		for (Handler handler : handlers) {
			// Only the application's handlers can be addressed by a simple class name
			if (!handler.name().startsWith(LibraryNames.PREFIX)) {
				String simpleName = handler.type().message().simpleName();
				simpleNames.put(simpleName, simpleNames.containsKey(simpleName) ? null : handler);
			}
		}
		simpleNames.forEach((simpleName, handler) -> {
			if (handler != null) {
				this.byName.putIfAbsent(simpleName, handler);
			}
		});
		handlers.forEach((handler) -> {
			String simpleName = handler.type().message().simpleName();
			Handler named = this.byName.get(simpleName);
			if (named != null && named != handler && !handler.name().startsWith(LibraryNames.PREFIX)
					&& TypeNames.explicit(handler.type().messageClass()) == null) {
				logger.warn(("The %s name '%s' of %s is also the simple name of the class that %s handles. "
						+ "A client without handlers that sends this class would reach the wrong handler. "
						+ "Give the class a @ReplicatedName")
					.formatted(this.kind, simpleName, named, handler));
			}
		});
	}

	Set<String> names() {
		return this.names;
	}

	List<CandidateBean> beans() {
		return this.handlers.stream()
			.map(Handler::bean)
			.distinct()
			.sorted(Comparator.comparing(CandidateBean::name))
			.toList();
	}

	@Nullable Handler handlerNamed(@Nullable String name) {
		return this.byName.get(name);
	}

	@Nullable Handler handlerOf(Class<?> messageType) {
		return this.byType.get(messageType);
	}

}
