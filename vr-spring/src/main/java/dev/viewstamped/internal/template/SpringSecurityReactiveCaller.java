package dev.viewstamped.internal.template;

import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;

import reactor.core.publisher.Mono;

import org.springframework.security.concurrent.DelegatingSecurityContextCallable;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;

/**
 * Propagates Spring Security's reactive context to the calling thread. If there is none,
 * the thread keeps its own security context.
 *
 * @param strategy supplies the application's strategy, which it may replace at any time
 */
public record SpringSecurityReactiveCaller(
		Supplier<SecurityContextHolderStrategy> strategy) implements ReactiveVrTemplate.ReactiveCaller {

	@Override
	public <T> Mono<T> asUser(Callable<T> task, Function<Callable<T>, Mono<T>> runner) {
		return ReactiveSecurityContextHolder.getContext().<Callable<T>>map((context) -> {
			DelegatingSecurityContextCallable<T> asUser = new DelegatingSecurityContextCallable<>(task, context);
			asUser.setSecurityContextHolderStrategy(this.strategy.get());
			return asUser;
		}).defaultIfEmpty(task).flatMap(runner);
	}

}
