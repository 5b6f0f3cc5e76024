package dev.viewstamped.internal.feature.messaging;

import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Finds and adapts the listener containers of one kind of message broker.
 */
public interface Broker {

	/**
	 * Return the containers that are beans, or belong to annotated listener methods.
	 */
	Stream<?> containers();

	/**
	 * Adapt a container.
	 * @return the adapter, or {@code null} if the container is not one of this broker
	 */
	@Nullable ListenerContainer adapt(Object container);

}
