package dev.viewstamped.internal.spi;

/**
 * The stages of a running group. They start in this order and stop in the reverse order.
 * An application starts and stops its own components, such as its web server, between
 * them.
 */
public enum Stage {

	/**
	 * The replica or client is running, along with the features that callers depend on.
	 */
	SERVICE,

	/**
	 * The instance is serving traffic. Stopping this stage drains the replica, so that
	 * the other members no longer depend on it.
	 */
	TRAFFIC,

	/** The whole application is running, so extensions may act on its behalf. */
	APPLICATION

}
