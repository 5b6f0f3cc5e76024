package dev.viewstamped.internal.shard.routing;

import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import dev.viewstamped.ReadOptions.Consistency;
import dev.viewstamped.ReplicaUnavailableException;
import dev.viewstamped.VrException;
import dev.viewstamped.internal.protocol.client.VrClient;
import dev.viewstamped.internal.protocol.message.QueryReply;

/**
 * The connections from this process to one group. Implementations are thread-safe.
 */
public interface ShardLink {

	/**
	 * Return the client for requests that may wait for a lock.
	 */
	VrClient calls();

	/**
	 * Return the client for requests that never wait for a lock. It has its own client
	 * session, so that a waiting request cannot block the request that releases the lock.
	 */
	VrClient settlements();

	/**
	 * Return whether the group had a primary a moment ago.
	 */
	boolean hasPrimary();

	/**
	 * Return whether this process has stopped using the link.
	 * @return {@code true} if every request fails at once
	 */
	default boolean isClosed() {
		return false;
	}

	/**
	 * Run a causal query, and block the thread of a handler until it is answered.
	 * @param afterOpNumber the op-number that the state must have reached
	 * @throws VrException if there is no reply
	 */
	default QueryReply fetch(byte[] query, long afterOpNumber, Duration timeout) {
		try {
			return settlements().waiting()
				.query(query, Consistency.CAUSAL, afterOpNumber, timeout)
				.get(2 * timeout.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException _) {
			Thread.currentThread().interrupt();
			throw new ReplicaUnavailableException("The thread was interrupted");
		}
		catch (TimeoutException _) {
			throw new ReplicaUnavailableException("No response within %s ms".formatted(timeout.toMillis()));
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof VrException failure) ? failure : new CompletionException(ex.getCause());
		}
	}

}
