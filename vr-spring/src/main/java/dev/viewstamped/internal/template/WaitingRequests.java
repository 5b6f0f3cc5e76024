package dev.viewstamped.internal.template;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

import dev.viewstamped.CommandRejectedException;
import dev.viewstamped.internal.thread.GroupThreads;

/**
 * Bounds the heap that HTTP requests take while they wait for the group. No thread pool
 * does that for virtual threads or asynchronous responses. Thread-safe.
 * <p>
 * A request may make many calls, on any thread. So a call is refused only if both the
 * open requests and the pending calls have reached the limit.
 */
public final class WaitingRequests {

	private final LongAdder calls = new LongAdder();

	private final RequestThreads.Wait wait = this.calls::decrement;

	private volatile long limit = Long.MAX_VALUE;

	private volatile IntSupplier openRequests = () -> 0;

	/**
	 * Start limiting the requests.
	 * @param open returns how many requests the web server has begun and not completed
	 */
	public void limitTo(long requests, IntSupplier open) {
		this.limit = requests;
		this.openRequests = open;
	}

	/**
	 * Count a call as pending, until the result is ended. The library's own threads have
	 * no request, and are never refused.
	 * @throws CommandRejectedException if too many requests wait
	 */
	public RequestThreads.Wait enter(String name) {
		if (this.openRequests.getAsInt() > this.limit && this.calls.sum() >= this.limit && !GroupThreads.isCurrent()) {
			throw new RequestThreads.Refusal(
					("The call '%s' was not sent and was not applied, because %s requests already "
							+ "wait for the group, which is the limit for this heap. Try again later")
						.formatted(name, this.limit));
		}
		this.calls.increment();
		return this.wait;
	}

}
