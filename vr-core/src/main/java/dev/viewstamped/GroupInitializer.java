package dev.viewstamped;

/**
 * A bean that prepares the replicated state before the application accepts traffic, for
 * example by sending a command that seeds it.
 * <p>
 * Each instance, except a witness, calls its initializers in their order each time it
 * starts, once the group is available. An initializer that throws an exception is retried
 * until it succeeds. Until all have returned, the {@code vr} health component is
 * {@code OUT_OF_SERVICE}, which holds back readiness, and {@link GroupReadyEvent} is not
 * published.
 * <p>
 * Unlike an {@code ApplicationRunner}, an initializer can send a command that is new in
 * its release. Such a command needs a primary of that release, which an instance can
 * become only after its runners have returned.
 */
@FunctionalInterface
public interface GroupInitializer {

	/**
	 * Prepare the state. Runs on a dedicated thread, and may block on commands and
	 * queries. A command that must take effect only once has to record that in the
	 * replicated state.
	 * @throws Exception to be called again after a pause, which doubles from 100 ms to at
	 * most 30 s
	 */
	void initialize() throws Exception;

}
