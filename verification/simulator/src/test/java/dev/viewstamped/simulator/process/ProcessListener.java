package dev.viewstamped.simulator.process;

/**
 * Listener for replica processes that start or stop on their own.
 */
public interface ProcessListener {

	/** A listener that does nothing. */
	ProcessListener NONE = new ProcessListener() {

		@Override
		public void started(SimulatedReplica replica) {
		}

		@Override
		public void crashed(SimulatedReplica replica) {
		}

	};

	/**
	 * Called when an incarnation of a replica has started.
	 */
	void started(SimulatedReplica replica);

	/**
	 * Called when an incarnation of a replica has stopped.
	 */
	void crashed(SimulatedReplica replica);

}
