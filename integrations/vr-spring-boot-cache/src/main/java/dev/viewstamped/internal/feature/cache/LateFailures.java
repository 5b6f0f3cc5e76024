package dev.viewstamped.internal.feature.cache;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

import dev.viewstamped.internal.spi.NonBlockingThreads;
import dev.viewstamped.internal.spi.log.NonBlockingLog;
import dev.viewstamped.internal.spi.log.ThrottledLog;

import org.springframework.cache.interceptor.CacheErrorHandler;

/**
 * Reports the failures of writes that no caller waits for. They go to the application's
 * error handler, and to the log if that throws them, as the default one does.
 */
record LateFailures(Supplier<CacheErrorHandler> errorHandler, ThrottledLog log) {

	LateFailures(Supplier<CacheErrorHandler> errorHandler) {
		this(errorHandler, new ThrottledLog(NonBlockingLog.of(LateFailures.class), System::nanoTime));
	}

	/** Return the reporter for one write, which calls the handler's method for it. */
	Consumer<Throwable> of(String cache, BiConsumer<CacheErrorHandler, RuntimeException> method) {
		return (failure) -> {
			try {
				method.accept(this.errorHandler.get(), unwrap(failure));
			}
			catch (RuntimeException ex) {
				this.log.warn(cache,
						"A write to the cache '%s' has failed after its caller had continued: %s".formatted(cache, ex),
						null);
			}
		};
	}

	static RuntimeException unwrap(Throwable failure) {
		Throwable cause = (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause()
				: failure;
		return (cause instanceof RuntimeException ex) ? ex : new IllegalStateException(cause);
	}

	/** Pass the failure of a write to its reporter, off the library's threads. */
	static void watch(CompletableFuture<?> write, Consumer<Throwable> reporter) {
		Executor executor = NonBlockingThreads.executorLikeCurrent();
		write.whenComplete((_, failure) -> {
			if (failure != null) {
				executor.execute(() -> reporter.accept(failure));
			}
		});
	}

}
