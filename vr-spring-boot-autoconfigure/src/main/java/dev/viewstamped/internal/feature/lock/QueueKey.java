package dev.viewstamped.internal.feature.lock;

/**
 * Map key that orders the requests (claims) in a lock's FIFO queue: lock name and
 * op-number. The claim that is first has the lock.
 *
 * @param lock the lock's name
 * @param opNumber op-number of the request, so that the queue is in the order of these
 */
record QueueKey(String lock, long opNumber) {

}
