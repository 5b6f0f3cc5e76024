package dev.viewstamped.internal.spi;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

import dev.viewstamped.internal.spi.log.UserText;
import reactor.core.scheduler.Schedulers;

import org.springframework.util.ClassUtils;

/**
 * Recognizes the threads that must not block: those of Netty's event loops and of
 * Reactor's parallel scheduler.
 */
public final class NonBlockingThreads {

	private static final boolean REACTOR_PRESENT = ClassUtils.isPresent("reactor.core.scheduler.Schedulers",
			NonBlockingThreads.class.getClassLoader());

	private NonBlockingThreads() {
	}

	public static boolean isCurrent() {
		return REACTOR_PRESENT && Schedulers.isInNonBlockingThread();
	}

	/**
	 * Return an executor on which the caller can continue after an asynchronous call. Its
	 * threads may block only if the current one may.
	 */
	public static Executor executorLikeCurrent() {
		return isCurrent() ? (task) -> Schedulers.parallel().schedule(task) : CompletableFuture::runAsync;
	}

	/**
	 * Throw if the current thread must not block. Call this before a blocking call.
	 * @param kind the kind of call, such as {@code command}
	 * @param name the name of what is called
	 */
	public static void refuse(Object kind, String name) {
		if (isCurrent()) {
			throw new IllegalStateException(("The %s '%s' was not called, because it would block the thread %s. "
					+ "Use ReactiveVrOperations: execute() and query() for a command or query object, "
					+ "and call() for an annotated method, a read or a lock")
				.formatted(kind, UserText.of(name), Thread.currentThread().getName()));
		}
	}

}
