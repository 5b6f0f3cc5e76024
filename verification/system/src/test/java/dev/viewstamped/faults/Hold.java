package dev.viewstamped.faults;

/**
 * An interval during which a thread knew that it held a lock. All processes on a machine
 * share the same {@link System#nanoTime()}, so no allowance is made for clock skew.
 *
 * @param lock the name of the lock
 * @param number the fencing token
 * @param process the index of the process
 * @param thread the index of the thread within the process
 * @param asked the time at which the thread requested the lock
 * @param from the time at which the thread acquired the lock
 * @param until the last time at which the lock reported that it was held
 */
record Hold(String lock, long number, int process, int thread, long asked, long from, long until) {

	Hold until(long later) {
		return new Hold(this.lock, this.number, this.process, this.thread, this.asked, this.from, later);
	}

}
