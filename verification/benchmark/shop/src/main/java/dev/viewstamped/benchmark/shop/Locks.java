package dev.viewstamped.benchmark.shop;

import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;

import org.springframework.integration.support.locks.LockRegistry;

/** The locks of a system. */
@FunctionalInterface
public interface Locks {

	/** Run an action under a lock, and return its result. */
	boolean whileLocked(String name, BooleanSupplier action);

	static Locks of(LockRegistry<?> registry) {
		return (name, action) -> {
			Lock lock = registry.obtain(name);
			lock.lock();
			try {
				return action.getAsBoolean();
			}
			finally {
				lock.unlock();
			}
		};
	}

}
