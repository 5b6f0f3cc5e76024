package dev.viewstamped.internal.handler;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.handler.failure.AllowedExceptions;
import dev.viewstamped.internal.spi.CandidateBean;
import dev.viewstamped.internal.spi.StartupException;
import dev.viewstamped.internal.support.LibraryNames;
import org.jspecify.annotations.Nullable;

/**
 * Registry of the methods that handle commands and queries. They are registered once,
 * before the group starts.
 * <p>
 * A handler can also be addressed by the simple class name of its command or query,
 * unless that name is ambiguous. A client that lacks the handler beans knows only that
 * name.
 */
public final class HandlerRegistry {

	private final PayloadMapper mapper;

	private final boolean hasReplica;

	private volatile HandlerTable commands = HandlerTable.EMPTY;

	private volatile HandlerTable queries = HandlerTable.EMPTY;

	/**
	 * Create an empty registry.
	 * @param mapper encodes and decodes commands, queries and results
	 * @param hasReplica whether this process has a replica, and therefore all handlers
	 */
	public HandlerRegistry(PayloadMapper mapper, boolean hasReplica) {
		this.hasReplica = hasReplica;
		this.mapper = mapper;
	}

	/**
	 * Find and validate all handlers.
	 * @throws StartupException if an annotated method cannot be a handler
	 */
	public void register(List<CandidateBean> beans) {
		this.commands = new HandlerTable(HandlerKind.COMMAND, find(beans, HandlerKind.COMMAND));
		this.queries = new HandlerTable(HandlerKind.QUERY, find(beans, HandlerKind.QUERY));
	}

	/**
	 * Check the command handler beans for state that would not be replicated.
	 * @throws StartupException if a bean has such state
	 */
	public void checkState() {
		for (CandidateBean bean : this.commands.beans()) {
			if (!bean.replaced()) {
				new StateInspector(bean.name()).inspect(bean.instance().get());
			}
		}
	}

	/**
	 * Return whether the application defines no handlers of its own.
	 */
	public boolean isEmpty() {
		return Stream.concat(commandNames().stream(), queryNames().stream())
			.allMatch((name) -> name.startsWith(LibraryNames.PREFIX));
	}

	/**
	 * Return the wire names of the commands that have a handler, in alphabetical order.
	 */
	public Set<String> commandNames() {
		return this.commands.names();
	}

	/**
	 * Return the total time that this process has spent executing a command.
	 */
	public long executedNanos(String command) {
		Handler handler = command(command);
		return (handler != null) ? handler.cost().totalNanos() : 0;
	}

	/**
	 * Return the wire names of the queries that have a handler, in alphabetical order.
	 */
	public Set<String> queryNames() {
		return this.queries.names();
	}

	/**
	 * Return the wire name of a command or query class.
	 * @return the name of its handler or, without a local handler, its explicit or simple
	 * name, which remote handlers also accept
	 * @throws IllegalArgumentException if the class has no valid name
	 */
	public String nameOf(Class<?> messageType) {
		Handler handler = this.commands.handlerOf(messageType);
		handler = (handler != null) ? handler : this.queries.handlerOf(messageType);
		return (handler != null) ? handler.name() : TypeNames.of(messageType);
	}

	/**
	 * Reject a command or query class that has no handler of its own, if its name could
	 * reach an unrelated handler. A class with an explicit {@code @ReplicatedName} may
	 * still address a handler method that takes plain arguments.
	 * @throws CommandRejectedException if the name does not identify the class
	 */
	public void checkName(HandlerKind kind, Class<?> messageType, String name) {
		HandlerTable table = (kind == HandlerKind.COMMAND) ? this.commands : this.queries;
		if (table.handlerOf(messageType) != null) {
			return;
		}
		Handler other = table.handlerNamed(name);
		if (other != null && !(other.type().isArguments() && TypeNames.explicit(messageType) != null)) {
			throw new CommandRejectedException(
					("The %s %s has no handler, and its name '%s' is already used by %s. "
							+ "Add a handler, or give the class a unique @ReplicatedName")
						.formatted(kind, messageType.getName(), name,
								other.type().isArguments() ? other : other.type().messageClass().getName()),
					CommandRejectedException.Reason.OTHER);
		}
		if (this.hasReplica && table != HandlerTable.EMPTY && TypeNames.explicit(messageType) == null) {
			throw new CommandRejectedException(("The %s '%s' (%s) has no handler in this application. "
					+ "Add a handler. If the handler exists only in another release, annotate the class with @ReplicatedName")
				.formatted(kind, name, messageType.getName()), CommandRejectedException.Reason.UNKNOWN_COMMAND);
		}
	}

	public @Nullable Handler command(@Nullable String name) {
		return this.commands.handlerNamed(name);
	}

	public List<Handler> applicationHandlers() {
		return Stream.concat(commandNames().stream().map(this::command), queryNames().stream().map(this::query))
			.filter((handler) -> handler != null && !handler.name().startsWith(LibraryNames.PREFIX))
			.toList();
	}

	public AllowedExceptions allowedExceptions() {
		return this.mapper.failures().allowed();
	}

	public @Nullable Handler commandOf(Class<?> messageType) {
		return this.commands.handlerOf(messageType);
	}

	public @Nullable Handler queryOf(Class<?> messageType) {
		return this.queries.handlerOf(messageType);
	}

	public @Nullable Handler query(@Nullable String name) {
		return this.queries.handlerNamed(name);
	}

	private List<Handler> find(List<CandidateBean> beans, HandlerKind kind) {
		return BeanMethod.find(beans, kind.annotation(), "a handler")
			.stream()
			.map((method) -> new Handler(method, signatureOf(method, kind)))
			.toList();
	}

	/**
	 * Validate a handler method that this process calls, but may not implement.
	 * @throws StartupException if the method cannot be a handler
	 */
	public HandlerSignature signatureOf(CandidateBean bean, Method method) {
		HandlerKind kind = (HandlerKind.COMMAND.nameOn(method) != null) ? HandlerKind.COMMAND : HandlerKind.QUERY;
		return signatureOf(new BeanMethod(bean, method, "a handler"), kind);
	}

	private HandlerSignature signatureOf(BeanMethod method, HandlerKind kind) {
		HandlerSignature signature = new HandlerInspector(this.mapper, method, kind).signature();
		this.mapper.failures().allowed().addDeclaredBy(signature.method());
		return signature;
	}

}
