package dev.viewstamped.messaging;

/**
 * Makes the listener of a Kafka, JMS or RabbitMQ container wait while the group cannot
 * serve its calls, so that no message is skipped.
 * <p>
 * A bean of this type configures all containers that are beans or belong to an annotated
 * listener method when the application starts, and those of Spring Cloud Stream's
 * binders. Call it for a container that you create later.
 */
public interface ListenerContainerConfigurer {

	/**
	 * Configure a container, unless it is already configured.
	 * @param container a Spring listener container that has its error handler, and has
	 * not been started
	 * @throws IllegalArgumentException if the container is of an unsupported type, or is
	 * one for JMS and has no listener yet
	 */
	void configure(Object container);

}
