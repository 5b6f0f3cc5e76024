package dev.viewstamped.internal.feature.lock;

/**
 * The state of a request in the replicated lock table, such as waiting, in use, cached by
 * its holder, or expired.
 */
enum RequestState {

	/** The request is waiting in the queue. */
	WAITING,

	/**
	 * The request holds the lock, which its process may cache until another process
	 * requests it.
	 */
	CACHED,

	/**
	 * The request holds the lock, but another process is waiting for it. The holder has
	 * been asked whether the lock is in use.
	 */
	RECALLED,

	/** The request holds the lock, which is in use until it is released. */
	HELD,

	/**
	 * The request holds the lock until its lease expires, because of a delayed release.
	 */
	LEAVING,

	/**
	 * The request's own lease has expired, but no other request wants the lock. The
	 * request is kept for one more lock session lease, so that its process can renew it.
	 */
	EXPIRED

}
