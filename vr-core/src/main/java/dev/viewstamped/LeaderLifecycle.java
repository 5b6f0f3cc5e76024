package dev.viewstamped;

/**
 * Callback interface for beans that are started when their application instance is
 * elected leader, and stopped when it loses leadership. Such beans are detected
 * automatically. Each callback runs on its own thread, so any fields that both methods
 * use must be thread-safe.
 * <p>
 * A leader that can no longer reach the group is asked to stop while a quarter of its
 * lease remains. A bean that stops within that time never runs concurrently with its
 * counterpart on the next leader, provided that the instances' clocks advance at nearly
 * the same <em>rate</em>. To stay safe even if the process is paused, send the fencing
 * token with each request, as with {@link HeldLock#fencingToken() any lock}.
 */
public interface LeaderLifecycle {

	/**
	 * Return the role for which this bean needs a leader. Each role has its own leader.
	 * All beans with the same role are started on the same instance, in {@code @Order}
	 * sequence.
	 * @return the name of the role, which must be the same in all releases of the
	 * application
	 */
	default String role() {
		return "application";
	}

	/**
	 * Start the bean because this instance has become the leader. The calling thread is
	 * interrupted when leadership ends, so this method may also do the work itself. The
	 * next bean with the same role is started when this method returns or after one
	 * second, whichever comes first. If this method throws an exception, all beans with
	 * the role are stopped and leadership passes to a waiting instance.
	 * @param fencingToken a token greater than that of every earlier leader
	 * @throws Exception if the bean cannot run on this instance
	 */
	void start(long fencingToken) throws Exception;

	/**
	 * Stop the bean because this instance is no longer the leader, or because
	 * {@link #start} failed. This method is called even while {@code start} is still
	 * running, so that it can, for example, close a socket on which {@code start} is
	 * blocked. If {@code start} then returns normally, this method is called a second
	 * time. The next leader waits until both methods have returned, unless this instance
	 * has lost its lease.
	 * @throws Exception if the bean fails to stop; the next leader starts regardless
	 */
	void stop() throws Exception;

}
