package dev.viewstamped.internal.spi;

import java.util.Optional;

import dev.viewstamped.ReplicatedState;
import dev.viewstamped.VrOperations;
import dev.viewstamped.internal.spi.thread.Worker;
import org.jspecify.annotations.Nullable;

/**
 * What an integration may use of the group in which this process takes part. It is passed
 * to a {@link GroupExtension.Factory}, and is also a bean.
 */
public interface GroupContext {

	/**
	 * Return the state, in which an extension declares its maps while it is created. The
	 * names of the library's maps, commands and queries start with {@code vr.}.
	 */
	ReplicatedState maps();

	VrOperations operations();

	/**
	 * Return the local replica as a platform, such as Kubernetes, operates it.
	 */
	ManagedReplica managedReplica();

	/**
	 * Return whether this process is a witness, which runs no handlers and sends no
	 * calls.
	 */
	boolean isWitness();

	/**
	 * Return whether this process has a replica that runs handlers, unlike a client or a
	 * witness.
	 */
	boolean hasFullReplica();

	/**
	 * Return whether this process is configured to be the only replica of its group.
	 */
	boolean isOnlyReplica();

	/**
	 * Return the value of {@code vr.limits.command-size}.
	 */
	int maxCommandBytes();

	/**
	 * Create a background thread that has not been started.
	 * @param name the end of the thread's name
	 */
	Worker newWorker(String name);

	/**
	 * Return the ID of the calling thread's trace, or {@code null} if it has none.
	 */
	@Nullable String traceId();

	/**
	 * Find an extension of this group by its class, such as the one whose meters are
	 * being bound.
	 */
	<E extends GroupExtension> Optional<E> extension(Class<E> type);

}
