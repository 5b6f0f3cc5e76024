package dev.viewstamped;

/**
 * Callback interface for beans that are started when their application instance is
 * elected leader, and stopped when it loses leadership. They are detected automatically.
 * All calls come from one thread.
 * <p>
 * A leader that cannot reach the group any more is told to stop while a quarter of its
 * lease is left. A bean that stops within that time never works beside that of the next
 * leader, as long as the clocks of the copies <em>run</em> at nearly the same rate. For
 * what must hold in any case, even if the process was paused, send the fencing number
 * along, as with {@link HeldLock#fencingNumber() any lock}.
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
	 * in here, too. If this throws, all beans of the role are stopped, and the copies
	 * that wait have their turn.
	 * @param fencingNumber higher than that of each leader before
	 * @throws Exception if the bean cannot work on this copy
	 */
	void start(long fencingNumber) throws Exception;

	/**
	 * This copy does not lead any more, or {@link #start} has failed. The next leader
	 * waits for the return of this method, unless this copy is cut off from the group.
	 * @throws Exception if something went wrong; the next leader begins nevertheless
	 */
	void stop() throws Exception;

}
