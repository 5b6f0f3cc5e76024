package dev.viewstamped.internal.feature.lock;

/**
 * Map key that orders the requests in a lock's FIFO queue. The first request holds the
 * lock.
 *
 * @param lock the name of the lock
 * @param opNumber the op-number of the request, which determines its queue position
 */
record QueueKey(String lock, long opNumber) {

}
