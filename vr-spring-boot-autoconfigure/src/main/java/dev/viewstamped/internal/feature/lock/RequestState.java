package dev.viewstamped.internal.feature.lock;

/**
 * State of a lock request (a claim) in the replicated lock table, such as waiting, in
 * use, cached by its holder, or expired.
 */
enum RequestState {

	/** A place in the queue. */
	WAITING,

	/**
	 * The lock, which its process may keep without using it until others want it.
	 */
	KEPT,

	/** The same, and others want it: its process has been asked whether it is in use. */
	ASKED,

	/** The lock, which is in use until it is released. */
	USED,

	/** The lock, until its lease runs out: it was released for then. */
	LEAVING,

	/**
	 * The lock, though its own lease has run out, since nobody else has wanted it. For as
	 * long as the lease of a session its process may renew it.
	 */
	LAPSED

}
