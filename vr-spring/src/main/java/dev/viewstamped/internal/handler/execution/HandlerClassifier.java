package dev.viewstamped.internal.handler.execution;

import dev.viewstamped.internal.handler.CallEnvelope;
import dev.viewstamped.internal.handler.Handler;
import dev.viewstamped.internal.handler.HandlerRegistry;
import dev.viewstamped.internal.handler.PayloadMapper;
import dev.viewstamped.internal.handler.SelfPaced;
import dev.viewstamped.internal.protocol.state.CallClassifier;
import dev.viewstamped.internal.spi.Urgent;
import org.jspecify.annotations.Nullable;

/**
 * {@link CallClassifier} that looks calls up among the application's handlers and the
 * {@link Plugins}.
 */
record HandlerClassifier(HandlerRegistry registry, PayloadMapper mapper, Plugins plugins,
		QueryDispatcher queries) implements CallClassifier {

	@Override
	public boolean hasCommandHandler(byte[] command) {
		String name = PayloadMapper.nameIn(command);
		return handlerOf(name, command) != null || isPluggedIn(name);
	}

	@Override
	public String nameOf(byte[] call) {
		return PayloadMapper.nameOf(call);
	}

	@Override
	public int weightOf(String commandName) {
		Handler handler = this.registry.command(commandName);
		return (handler != null && SelfPaced.class.isAssignableFrom(handler.type().messageClass())) ? SelfPaced.WEIGHT
				: 1;
	}

	@Override
	public boolean isEssential(String commandName) {
		Handler handler = this.registry.command(commandName);
		return (handler != null) ? handler.isEssential() : this.plugins.transactions().isEssential(commandName);
	}

	@Override
	public boolean isUrgent(String commandName) {
		Handler handler = this.registry.command(commandName);
		return handler != null && Urgent.class.isAssignableFrom(handler.type().messageClass());
	}

	@Override
	public boolean canDecodeFully(byte[] command) {
		String name = PayloadMapper.nameIn(command);
		Handler handler = handlerOf(name, command);
		if (handler == null) {
			return isPluggedIn(name);
		}
		CallEnvelope envelope = CallEnvelope.in(command);
		boolean ignoresKey = handler.type().key() == null && envelope != null && envelope.hasKey();
		return !ignoresKey && this.mapper.canDecodeFully(command, handler.type());
	}

	@Override
	public boolean hasQueryHandler(byte[] query) {
		return this.queries.hasHandler(query);
	}

	@Override
	public boolean canUseState() {
		return this.queries.maps().keyWatch().problem() == null;
	}

	boolean isPluggedIn(@Nullable String name) {
		return this.plugins.isTrigger(name) || this.plugins.transactions().handles(name);
	}

	/**
	 * Return the handler of a command, or of a query that was sent as a command.
	 */
	@Nullable Handler handlerOf(@Nullable String name, byte[] command) {
		return CallEnvelope.isRoutedQuery(command) ? this.registry.query(name) : this.registry.command(name);
	}

}
