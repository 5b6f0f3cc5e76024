package dev.viewstamped.messaging;

/**
 * Makes the listener of a Kafka, JMS or RabbitMQ container wait while the group cannot
 * serve its calls, so that no message is skipped.
 * <p>
 * A bean of this type configures all containers that are beans or belong to an annotated
 * listener method when the application starts. Call it for a container that you create
 * later.
 */
public interface ListenerContainerConfigurer {

	/**
	 * Configure a container, unless it is already configured.
	 * @param container a Spring listener container that has its listener and its error
	 * handler, and has not been started
	 * @throws IllegalArgumentException if the container is of an unsupported type, or has
	 * no listener
	 */
	void configure(Object container);

}
