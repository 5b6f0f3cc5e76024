package dev.viewstamped;

/**
 * Callback interface for beans that are started when their application instance is
 * elected leader, and stopped when it loses leadership. They are detected automatically.
 * Each call runs on its own thread, so fields that both methods use must be thread-safe.
 * <p>
 * A leader that cannot reach the group any more is told to stop while a quarter of its
 * lease is left. A bean that stops within that time never works beside that of the next
 * leader, as long as the clocks of the copies <em>run</em> at nearly the same rate. For
 * what must hold in any case, even if the process was paused, send the fencing number
 * along, as with {@link HeldLock#fencingToken() any lock}.
 */
public interface LeaderLifecycle {

	/**
	 * What the bean does, for the choice of the copy that does it: all beans of one role
	 * are started on the same copy, in their {@code @Order}, and each role has a leader
	 * of its own.
	 * @return the name of the role, the same in all releases of the application
	 */
	default String role() {
		return "application";
	}

	/**
	 * This copy leads. The thread is interrupted when that ends, so the work may be done
	 * in here, too. The next bean of the role is started when this method returns, or
	 * after one second. If this throws, all beans of the role are stopped, and the copies
	 * that wait have their turn.
	 * @param fencingToken higher than that of each leader before
	 * @throws Exception if the bean cannot work on this copy
	 */
	void start(long fencingToken) throws Exception;

	/**
	 * This instance no longer leads, or {@link #start} has failed. Always called, even
	 * while {@code start} is still running, so that it can close a socket on which that
	 * method blocks. If {@code start} then returns normally, this method is called once
	 * more. The next leader waits until both methods have returned, unless this instance
	 * has lost its lease.
	 * @throws Exception if something went wrong; the next leader begins nevertheless
	 */
	void stop() throws Exception;

}
